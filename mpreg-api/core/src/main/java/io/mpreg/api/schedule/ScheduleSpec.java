package io.mpreg.api.schedule;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.spi.Advice;
import io.mpreg.wire.Fields;
import io.mpreg.wire.cron.Cron;
import io.mpreg.wire.name.NameGrammar;
import io.mpreg.wire.name.TopicGrammar;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The definition of a schedule: its due times, and the message that each of them sends.
 *
 * <pre>{@code
 * ScheduleSpec.of("nightly").cron("0 3 * * *").zone("Europe/Berlin").queue("reports")
 * }</pre>
 *
 * <p><b>Threads.</b> Immutable if the payload is.
 *
 * @param name the schedule's name, with the grammar of a queue's name
 * @param cron the due times as five fields of cron, six with seconds first, or a word such as
 *     {@code @daily}
 * @param every the time between due times, counted from the schedule's creation; instead of {@code
 *     cron}
 * @param zone the time zone of {@code cron}; UTC by default
 * @param queue the queue that gets the messages
 * @param topic the topic on which the messages are published; instead of {@code queue}
 * @param payload the value of each message; {@link io.mpreg.api.Payload} for bytes, and in a spec
 *     that a node returns
 * @param missed the treatment of missed times; {@link MissedPolicy#ONCE} by default
 * @param overlap the treatment of a due time while the previous message is unfinished; {@link
 *     OverlapPolicy#ALLOW} by default
 * @since 0.3
 */
public record ScheduleSpec(
        String name,
        Optional<String> cron,
        Optional<Duration> every,
        String zone,
        Optional<String> queue,
        Optional<String> topic,
        @Nullable Object payload,
        MissedPolicy missed,
        OverlapPolicy overlap) {

    /** The zone of a schedule that names none. */
    public static final String DEFAULT_ZONE = "UTC";

    private static final Duration SHORTEST = Duration.ofMillis(100);
    private static final Duration LONGEST = Duration.ofDays(3660);

    public ScheduleSpec {
        Objects.requireNonNull(name, "name");
        Objects.requireNonNull(cron, "cron");
        Objects.requireNonNull(every, "every");
        Objects.requireNonNull(zone, "zone");
        Objects.requireNonNull(queue, "queue");
        Objects.requireNonNull(topic, "topic");
        Objects.requireNonNull(missed, "missed");
        Objects.requireNonNull(overlap, "overlap");
    }

    /** Begins a schedule, which still needs its due times and its queue or topic. */
    public static ScheduleSpec of(String name) {
        return new ScheduleSpec(
                name,
                Optional.empty(),
                Optional.empty(),
                DEFAULT_ZONE,
                Optional.empty(),
                Optional.empty(),
                null,
                MissedPolicy.ONCE,
                OverlapPolicy.ALLOW);
    }

    public ScheduleSpec cron(String expression) {
        return with(next -> next.cron = Optional.of(expression));
    }

    public ScheduleSpec every(Duration interval) {
        return with(next -> next.every = Optional.of(interval));
    }

    public ScheduleSpec zone(String id) {
        return with(next -> next.zone = id);
    }

    public ScheduleSpec queue(String target) {
        return with(next -> next.queue = Optional.of(target));
    }

    public ScheduleSpec topic(String target) {
        return with(next -> next.topic = Optional.of(target));
    }

    public ScheduleSpec payload(@Nullable Object value) {
        return with(next -> next.payload = value);
    }

    public ScheduleSpec missed(MissedPolicy policy) {
        return with(next -> next.missed = policy);
    }

    public ScheduleSpec overlap(OverlapPolicy policy) {
        return with(next -> next.overlap = policy);
    }

    /**
     * Checks everything that needs no node: the names, the due times, the zone and the policies.
     *
     * @throws MpregRequestException with the detail {@code field}, named as in the protocol
     */
    public void check() {
        Fields request = Fields.request(Map.of());
        request.validate("schedule", () -> NameGrammar.checkQueue(name));
        checkTimes();
        if (queue.isPresent() == topic.isPresent()) {
            throw MpregRequestException.field("queue", "give either a queue or a topic");
        }
        queue.ifPresent(NameGrammar::checkQueue);
        topic.ifPresent(text -> request.validate("topic", () -> TopicGrammar.checkTopic(text)));
        if (overlap == OverlapPolicy.SKIP && topic.isPresent()) {
            throw MpregRequestException.field(
                    "overlap", "SKIP needs a queue, because nobody finishes a publication");
        }
        if (overlap == OverlapPolicy.SKIP && missed == MissedPolicy.ALL) {
            throw MpregRequestException.field(
                    "overlap",
                    "SKIP would drop the times that missed=ALL sends; to run them one at a time,"
                            + " give the queue maxInFlight=1");
        }
    }

    private void checkTimes() {
        if (cron.isPresent() == every.isPresent()) {
            throw MpregRequestException.field("cron", "give either cron or everyMs");
        }
        if (cron.isPresent()) {
            Cron.parse(cron.get(), zone).warning().ifPresent(Advice::warn);
        } else if (every.get().compareTo(SHORTEST) < 0 || every.get().compareTo(LONGEST) > 0) {
            throw MpregRequestException.field("everyMs", "it must be from 100 ms to ten years");
        } else if (!zone.equals(DEFAULT_ZONE)) {
            throw MpregRequestException.field(
                    "zone", "it has no effect on everyMs; leave it out, or use cron");
        }
    }

    private ScheduleSpec with(Consumer<Draft> change) {
        Draft next = new Draft();
        change.accept(next);
        return new ScheduleSpec(
                name,
                next.cron,
                next.every,
                next.zone,
                next.queue,
                next.topic,
                next.payload,
                next.missed,
                next.overlap);
    }

    /** A mutable copy of the components that the copy methods change. */
    private final class Draft {
        Optional<String> cron = cron();
        Optional<Duration> every = every();
        String zone = zone();
        Optional<String> queue = queue();
        Optional<String> topic = topic();
        @Nullable Object payload = payload();
        MissedPolicy missed = missed();
        OverlapPolicy overlap = overlap();
    }
}
