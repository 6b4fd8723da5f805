package io.mpreg.api.cdi.schedule;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.cdi.config.Placeholders;
import io.mpreg.api.cdi.definition.AnnotationInstance;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.schedule.MissedPolicy;
import io.mpreg.api.schedule.MpregSchedule;
import io.mpreg.api.schedule.OverlapPolicy;
import io.mpreg.api.schedule.ScheduleClient;
import io.mpreg.api.schedule.ScheduleSpec;
import io.mpreg.wire.DurationText;
import io.mpreg.wire.cron.Cron;
import java.lang.reflect.Method;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;

/**
 * An {@link MpregSchedule} annotation as a schedule and the consumer of its queue.
 *
 * @param spec the schedule, with the values of its placeholders
 * @param consumer the annotation that the method would have as a consumer
 */
public record DeclaredSchedule(ScheduleSpec spec, MpregConsumer consumer) {

    /** The types as which a method can take the due time. */
    public static final List<Class<?>> DUE_TYPES = List.of(Instant.class, ZonedDateTime.class);

    private static final String OFF = "-";

    /** Returns the name of a method's schedule. */
    public static String name(MpregSchedule annotation, Class<?> bean, Method method) {
        return annotation.name().isEmpty()
                ? (bean.getName() + "." + method.getName()).replace('$', '.')
                : annotation.name();
    }

    /** Returns whether its time is a dash, which turns it off as in Spring. */
    public static boolean isOff(MpregSchedule annotation, Placeholders placeholders) {
        String cron = placeholders.expand("cron", annotation.cron());
        return cron.equals(OFF)
                || (cron.isEmpty() && placeholders.expand("every", annotation.every()).equals(OFF));
    }

    /**
     * Reads an annotation.
     *
     * @throws MpregRequestException naming the invalid member
     */
    public static DeclaredSchedule of(
            MpregSchedule annotation, String name, Placeholders placeholders) {
        if (annotation.missed() == MissedPolicy.ALL && annotation.overlap() == OverlapPolicy.SKIP) {
            throw MpregRequestException.field(
                    "overlap",
                    "SKIP would drop the times that missed = ALL sends; set it to ALLOW");
        }
        String queue = MpregSchedule.QUEUES + name;
        ScheduleSpec spec =
                timed(ScheduleSpec.of(name), annotation, placeholders)
                        .queue(queue)
                        .missed(annotation.missed())
                        .overlap(annotation.overlap());
        try {
            spec.check();
        } catch (MpregRequestException e) {
            throw byMember(e);
        }
        return new DeclaredSchedule(
                spec,
                AnnotationInstance.of(
                        MpregConsumer.class,
                        Map.of(
                                "queue", queue,
                                "maxRetries", annotation.maxRetries(),
                                "backoff", annotation.backoff(),
                                "maxRunTime", annotation.maxRunTime())));
    }

    private static ScheduleSpec timed(
            ScheduleSpec named, MpregSchedule annotation, Placeholders placeholders) {
        String cron = placeholders.expand("cron", annotation.cron());
        String every = placeholders.expand("every", annotation.every());
        if (cron.isEmpty() == every.isEmpty()) {
            throw MpregRequestException.field("cron", "give either cron or every");
        }
        ScheduleSpec zoned = named.zone(placeholders.expand("zone", annotation.zone()));
        return every.isEmpty() ? zoned.cron(cron) : zoned.every(interval(every));
    }

    private static Duration interval(String text) {
        return DurationText.parse(text)
                .orElseThrow(
                        () ->
                                MpregRequestException.field(
                                        "every",
                                        "it is '"
                                                + text
                                                + "', should be a duration such as 30s or 15m"));
    }

    /** Returns a refusal that names the annotation's member instead of the protocol's field. */
    private static MpregRequestException byMember(MpregRequestException refusal) {
        String field = String.valueOf(refusal.details().get("field"));
        String reason = String.valueOf(refusal.details().get("reason"));
        return MpregRequestException.field(
                switch (field) {
                    case "schedule", "queue" -> "name";
                    case "everyMs" -> "every";
                    default -> field;
                },
                reason.replace("everyMs", "every"));
    }

    /**
     * Returns the arguments of a run. A message that somebody else has sent to the queue was due
     * when it was sent.
     */
    public Object[] arguments(Method method, Delivery<?> delivery) {
        if (method.getParameterCount() == 0) {
            return new Object[0];
        }
        Instant due =
                delivery.headers()
                        .get(ScheduleClient.DUE)
                        .map(Instant::parse)
                        .orElseGet(delivery::timestamp);
        return new Object[] {
            method.getParameterTypes()[0] == Instant.class
                    ? due
                    : due.atZone(Cron.zoneOf(spec.zone()))
        };
    }
}
