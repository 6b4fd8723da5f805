package io.mpreg.api.cdi.method;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.MpregUnavailableException;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.Dedupe;
import io.mpreg.api.queue.DeliveryListener;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.queue.MpregReplicas;
import io.mpreg.api.queue.MpregThrottle;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueInfo;
import io.mpreg.api.queue.QueueSettings;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.spi.OrdinaryRetries;
import io.mpreg.api.spi.PullTerms;
import io.mpreg.api.stream.MpregStream;
import io.mpreg.api.stream.StreamPosition;
import io.mpreg.wire.DurationText;
import io.mpreg.wire.Millis;
import io.mpreg.wire.queue.ThrottleLimits;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The queue settings on an application's {@link MpregConsumer} and {@link MpregStream} annotations.
 * One thread adds them all before any is applied.
 */
final class DeclaredQueues {
    private static final System.Logger LOG = System.getLogger(DeclaredQueues.class.getName());
    private static final int UNSET = -1;
    private static final int MAX_RETRIES = Short.MAX_VALUE - 1;

    /** A setting of a queue, or of one of its groups. */
    private record Setting(String queue, String name, Optional<String> group) {
        Setting(String queue, String name) {
            this(queue, name, Optional.empty());
        }

        static Setting from(MpregConsumer consumer) {
            return new Setting(consumer.queue(), "from", Optional.of(consumer.group()));
        }

        String subject() {
            return (group.isPresent() ? "the same group of " : "") + "queue '" + queue + "'";
        }
    }

    private record Declaration(Object value, String method) {}

    private final Map<Setting, Declaration> declared = new HashMap<>();
    private final Set<String> names = new TreeSet<>();

    /** Checks the settings of an annotation, also against earlier ones for the same queue. */
    void add(MpregConsumer annotation, @Nullable MpregReplicas replicas, String method) {
        maxRunTime(annotation);
        names.add(annotation.queue());
        QueueSpec spec =
                spec(
                        annotation,
                        replicas == null ? OptionalInt.empty() : OptionalInt.of(replicas.value()));
        BiConsumer<String, Object> declare =
                (name, value) ->
                        declare(new Setting(spec.name(), name), new Declaration(value, method));
        spec.maxRetries().ifPresent(value -> declare.accept("maxRetries", value));
        spec.maxDepth().ifPresent(value -> declare.accept("maxDepth", value));
        spec.replicas().ifPresent(value -> declare.accept("replicas", value));
        spec.ackTimeout().ifPresent(value -> declare.accept("ackTimeout", value));
        spec.backoff().ifPresent(value -> declare.accept("backoff", value));
        spec.duplicates().ifPresent(value -> declare.accept("dedupe", value));
        spec.dedupeWindow().ifPresent(value -> declare.accept("dedupeWindow", value));
        if (spec.maxDepth().isPresent()) {
            refuseDepthOfStream(spec.name());
        }
    }

    /** Checks the limits of a consumer's queue, also against earlier annotations for it. */
    void addThrottle(String queue, MpregThrottle annotation, String method) {
        double rate = annotation.ratePerSecond();
        int inFlight = annotation.maxInFlight();
        if (rate == UNSET && inFlight == UNSET) {
            throw MpregRequestException.field(
                    "ratePerSecond", "the annotation sets no limit; give this or maxInFlight");
        }
        if (rate != UNSET) {
            declare(
                    new Setting(queue, "ratePerSecond"),
                    new Declaration(ThrottleLimits.rate(rate).orElse(0), method));
        }
        if (inFlight != UNSET) {
            declare(
                    new Setting(queue, "maxInFlight"),
                    new Declaration(ThrottleLimits.inFlight(inFlight).orElse(0), method));
        }
    }

    /** Checks the stream of a consumer, also against earlier annotations for the same queue. */
    void addStream(MpregConsumer consumer, MpregStream annotation, String method) {
        DeclaredStream stream = DeclaredStream.of(annotation);
        String queue = consumer.queue();
        BiConsumer<String, Object> declare =
                (name, value) -> declare(new Setting(queue, name), new Declaration(value, method));
        declare.accept("stream", true);
        stream.retainTime().ifPresent(value -> declare.accept("retainTime", value));
        stream.retainBytes().ifPresent(value -> declare.accept("retainBytes", value));
        stream.from()
                .ifPresent(
                        value -> declare(Setting.from(consumer), new Declaration(value, method)));
        refuseDepthOfStream(queue);
    }

    private void refuseDepthOfStream(String queue) {
        Declaration depth = declared.get(new Setting(queue, "maxDepth"));
        Declaration stream = declared.get(new Setting(queue, "stream"));
        if (depth != null && stream != null) {
            throw MpregRequestException.field(
                    "maxDepth",
                    depth.method
                            + " sets it, but "
                            + stream.method
                            + " makes queue '"
                            + queue
                            + "' a stream, which has no depth limit; use retainBytes of @MpregStream instead");
        }
    }

    private <T> Optional<T> value(Setting setting, Class<T> type) {
        return Optional.ofNullable(declared.get(setting)).map(one -> type.cast(one.value));
    }

    /** Returns the options of a consumer. Any method of a group may be the one that creates it. */
    ConsumerSpec consumer(MpregConsumer annotation) {
        ConsumerSpec plain = ConsumerSpec.of(annotation.queue()).prefetch(annotation.concurrency());
        ConsumerSpec spec = annotation.group().isEmpty() ? plain : plain.group(annotation.group());
        return value(Setting.from(annotation), StreamPosition.class).map(spec::from).orElse(spec);
    }

    /** Returns the queues from which methods consume. */
    Set<String> names() {
        return names;
    }

    /** Returns a listener that keeps to the queue's {@code maxRetries}, if a method sets that. */
    <T> DeliveryListener<T> retrying(String queue, DeliveryListener<T> listener) {
        return setsRetries(queue) ? new OrdinaryRetries<>(listener) : listener;
    }

    /** Returns the type for a pull consumer that does the same. */
    PullTerms retrying(String queue, Type payload) {
        return new PullTerms(payload, setsRetries(queue));
    }

    private boolean setsRetries(String queue) {
        return declared.containsKey(new Setting(queue, "maxRetries"));
    }

    /** Returns whether a method declares the queue as a stream. */
    boolean isStream(String queue) {
        return declared.containsKey(new Setting(queue, "stream"));
    }

    private void declare(Setting setting, Declaration mine) {
        Declaration other = declared.putIfAbsent(setting, mine);
        if (other != null && !other.value.equals(mine.value)) {
            throw MpregRequestException.field(
                    setting.name,
                    "it is "
                            + mine.value
                            + ", but "
                            + other.method
                            + " gives "
                            + setting.subject()
                            + " "
                            + other.value
                            + "; set it in one place");
        }
    }

    /**
     * Returns the settings of all methods of a queue that can change; any of them may create it.
     */
    private QueueSpec.Builder changes(String queue) {
        QueueSpec.Builder settings = QueueSpec.builder(queue);
        value(new Setting(queue, "maxRetries"), Integer.class).ifPresent(settings::maxRetries);
        value(new Setting(queue, "maxDepth"), Integer.class).ifPresent(settings::maxDepth);
        value(new Setting(queue, "ackTimeout"), Duration.class).ifPresent(settings::ackTimeout);
        value(new Setting(queue, "backoff"), Duration.class).ifPresent(settings::backoff);
        value(new Setting(queue, "dedupe"), Dedupe.class).ifPresent(settings::dedupe);
        value(new Setting(queue, "dedupeWindow"), Duration.class).ifPresent(settings::dedupeWindow);
        value(new Setting(queue, "retainTime"), Duration.class).ifPresent(settings::retainTime);
        value(new Setting(queue, "retainBytes"), Long.class).ifPresent(settings::retainBytes);
        value(new Setting(queue, "ratePerSecond"), Double.class).ifPresent(settings::ratePerSecond);
        value(new Setting(queue, "maxInFlight"), Integer.class).ifPresent(settings::maxInFlight);
        return settings;
    }

    private QueueSpec whole(String queue) {
        QueueSpec.Builder settings = changes(queue);
        value(new Setting(queue, "replicas"), Integer.class).ifPresent(settings::replicas);
        return settings.build();
    }

    /** Gives a queue its declared settings, if it has any. */
    void apply(String queue, QueueClient queues) {
        QueueSpec change = changes(queue).build();
        QueueSpec spec = whole(queue);
        if (spec.equals(QueueSpec.named(queue)) && !isStream(queue)) {
            return;
        }
        Optional<QueueInfo> existing = queues.info(queue);
        if (isStream(queue) && !spec.isStream()) {
            requireStream(queue, existing);
        }
        if (existing.isEmpty()) {
            if (!queues.create(spec)) {
                queues.configure(change);
            }
            return;
        }
        QueueSettings has = existing.get().settings();
        if (spec.replicas().orElse(has.replicas()) != has.replicas()) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "@MpregReplicas asks for {0} replicas, but queue ''{1}'' exists with {2}; it keeps them until ''mpreg queue configure {1} replicas={0}''",
                    spec.replicas().getAsInt(),
                    spec.name(),
                    has.replicas());
        }
        Map<String, QueueSpec.Difference> differences = change.differences(has);
        if (!differences.isEmpty()) {
            queues.configure(change);
            LOG.log(
                    System.Logger.Level.INFO,
                    "@MpregConsumer has changed queue ''{0}'', which had {1}",
                    spec.name(),
                    differences);
        }
        if (has.replicas() > 1 && spec.replicas().orElse(0) == has.replicas()) {
            // A send may have made the queue under 'auto'. This tells the node that the number is
            // fixed.
            queues.create(spec);
        }
    }

    /**
     * Runs an operation on a queue. A missing queue is created first, as the application declares
     * it.
     */
    <T> T creatingIfMissing(String queue, QueueClient queues, Supplier<T> operation) {
        try {
            return operation.get();
        } catch (MpregRequestException e) {
            if (e.code() != ErrorCode.NOT_FOUND) {
                throw e;
            }
            create(queue, queues);
        } catch (MpregUnavailableException e) {
            // A node that is not current cannot tell that a queue is missing, but may be allowed to
            // make it.
            try {
                if (!create(queue, queues)) {
                    throw e;
                }
            } catch (MpregException refused) {
                throw e;
            }
        }
        return operation.get();
    }

    private boolean create(String queue, QueueClient queues) {
        return queues.create(
                creation(queue).orElseThrow(() -> MpregRequestException.notFound("stream", queue)));
    }

    /**
     * Returns the settings for a missing queue; empty for a stream without a retention, whose name
     * no ordinary queue must take.
     */
    Optional<QueueSpec> creation(String queue) {
        return Optional.of(whole(queue)).filter(spec -> spec.isStream() || !isStream(queue));
    }

    /* Without a retention, the application cannot make the stream itself. A missing one is asked for again. */
    private static void requireStream(String queue, Optional<QueueInfo> existing) {
        QueueInfo info =
                existing.orElseThrow(() -> MpregRequestException.notFound("stream", queue));
        if (!info.settings().isStream()) {
            throw MpregRequestException.field(
                    "queue",
                    "'"
                            + queue
                            + "' is no stream; give @MpregStream a retainTime or retainBytes to make it one");
        }
    }

    static Optional<Duration> maxRunTime(MpregConsumer annotation) {
        return duration("maxRunTime", annotation.maxRunTime(), 1);
    }

    private static QueueSpec spec(MpregConsumer annotation, OptionalInt asked) {
        if (asked.isEmpty()) {
            return changeable(annotation).build();
        }
        int replicas = asked.getAsInt();
        if (!Set.of(1, 3, 5, 7).contains(replicas)) {
            throw MpregRequestException.field(
                    "replicas", "it is " + replicas + ", should be 1, 3, 5 or 7");
        }
        return changeable(annotation).replicas(replicas).build();
    }

    private static QueueSpec.Builder changeable(MpregConsumer annotation) {
        QueueSpec.Builder spec = QueueSpec.builder(annotation.queue());
        number("maxRetries", annotation.maxRetries(), 0, MAX_RETRIES).ifPresent(spec::maxRetries);
        number("maxDepth", annotation.maxDepth(), 1, Integer.MAX_VALUE).ifPresent(spec::maxDepth);
        duration("ackTimeout", annotation.ackTimeout(), 1).ifPresent(spec::ackTimeout);
        duration("backoff", annotation.backoff(), 0).ifPresent(spec::backoff);
        duration("dedupeWindow", annotation.dedupeWindow(), 0).ifPresent(spec::dedupeWindow);
        if (annotation.dedupe().length > 1) {
            throw MpregRequestException.field("dedupe", "a queue has one mode; choose one");
        }
        Arrays.stream(annotation.dedupe()).forEach(spec::dedupe);
        return spec;
    }

    private static OptionalInt number(String name, int value, int min, int max) {
        if (value == UNSET) {
            return OptionalInt.empty();
        }
        if (value < min || value > max) {
            throw MpregRequestException.field(
                    name, "it is " + value + ", should be " + min + " to " + max);
        }
        return OptionalInt.of(value);
    }

    static Optional<Duration> duration(String name, String text, long minMillis) {
        if (text.isBlank()) {
            return Optional.empty();
        }
        long millis;
        try {
            millis = Millis.of(DurationText.of(text));
        } catch (IllegalArgumentException e) {
            throw MpregRequestException.field(
                    name,
                    "it is '" + text + "', should be a duration with a unit, such as 30s or 10m");
        }
        if (millis < minMillis) {
            throw MpregRequestException.field(name, "it is '" + text + "', should be at least 1ms");
        }
        return Optional.of(Duration.ofMillis(millis));
    }
}
