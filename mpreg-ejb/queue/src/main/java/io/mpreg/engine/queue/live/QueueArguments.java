package io.mpreg.engine.queue.live;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.queue.Durability;
import io.mpreg.api.queue.QueueSettings;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.QueueType;
import io.mpreg.engine.queue.spi.QueueEngineSettings;
import io.mpreg.engine.time.Deadlines;
import io.mpreg.engine.topic.QueueKind;
import io.mpreg.wire.name.NameGrammar;
import io.mpreg.wire.queue.ThrottleLimits;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** Validates the names, settings and durations that clients pass. */
public final class QueueArguments {

    private static final Duration MAX_DURATION = Duration.ofMillis(Long.MAX_VALUE);

    private static final String STAYS =
            "; leave it out for an ordinary queue, which a stream cannot become again";

    private QueueArguments() {}

    /** Checks a queue name against {@link NameGrammar}. */
    public static void check(String name) {
        NameGrammar.checkQueue(name);
    }

    /** Returns a count of a request, or refuses one below 1. */
    public static int atLeastOne(String field, int value) {
        if (value < 1) {
            throw MpregRequestException.field(field, "it must be at least 1, was " + value);
        }
        return value;
    }

    /** Validates a specification and fills its gaps with the defaults. */
    public static QueueSettings settings(QueueSpec spec, QueueSettings defaults) {
        return settings(spec, defaults, spec.type(), spec.singleActive());
    }

    /** Validates a change of a queue's settings and returns the result. */
    public static QueueSettings changed(QueueSpec spec, QueueSettings current) {
        requireUnchanged(spec, "type", current.type(), spec.order());
        requireUnchanged(spec, "durability", current.durability(), spec.durability());
        requireUnchanged(spec, "singleActive", current.singleActive(), spec.oneActive());
        if (spec.replicas().orElse(current.replicas()) != current.replicas()) {
            throw MpregException.of(
                    ErrorCode.CONFLICT,
                    "queue '"
                            + spec.name()
                            + "' has replicas "
                            + current.replicas()
                            + ", which cannot change, because only its node knows it; leave it out, or set mpreg.cluster.seeds if that node is in no cluster",
                    Map.of("queue", spec.name(), "field", "replicas"));
        }
        return settings(spec, current, current.type(), current.singleActive())
                .withReplicas(current.replicas());
    }

    /** Returns a queue's settings with those of others that can change. */
    public static QueueSettings changed(QueueSettings wanted, QueueSettings current) {
        // Retention limits are what makes a queue a stream. Take the wanted ones only if they are
        // set and the queue can be a stream (FIFO, and not MEMORY). Otherwise keep the current
        // ones, so that a stream never becomes an ordinary queue again.
        boolean streams =
                current.type() == QueueType.FIFO && current.durability() != Durability.MEMORY;
        QueueSettings retention = wanted.isStream() && streams ? wanted : current;
        return new QueueSettings(
                current.type(),
                wanted.maxDepth(),
                wanted.maxRetries(),
                wanted.ackTimeout(),
                wanted.timeToLive(),
                wanted.backoff(),
                wanted.dedupe(),
                wanted.dedupeWindow(),
                wanted.deadLetter(),
                current.durability(),
                current.singleActive(),
                wanted.delay(),
                current.replicas(),
                retention.retainTime(),
                retention.retainBytes(),
                wanted.ratePerSecond(),
                wanted.maxInFlight(),
                wanted.unusedTimeout());
    }

    /**
     * Returns whether a queue has its own retries after a specification; see {@code StoredQueue}.
     */
    public static boolean ownRetries(QueueSpec spec, boolean before) {
        return spec.maxRetries().isEmpty()
                ? before
                : spec.maxRetries().getAsInt() == QueueEngineSettings.DEFAULT_RETRIES;
    }

    private static void requireUnchanged(
            QueueSpec spec, String field, Object has, Optional<?> asked) {
        if (asked.isPresent() && !asked.get().equals(has)) {
            throw MpregException.of(
                    ErrorCode.CONFLICT,
                    "queue '"
                            + spec.name()
                            + "' has "
                            + field
                            + " "
                            + has
                            + ", which cannot change; leave it out, or delete the queue and create it again",
                    Map.of("queue", spec.name(), "field", field));
        }
    }

    private static QueueSettings settings(
            QueueSpec spec, QueueSettings defaults, QueueType type, boolean singleActive) {
        int maxDepth = atLeastOne("maxDepth", spec.maxDepth().orElse(defaults.maxDepth()));
        int maxRetries = spec.maxRetries().orElse(defaults.maxRetries());
        if (maxRetries < 0 || maxRetries >= Short.MAX_VALUE) {
            throw MpregRequestException.field(
                    "maxRetries", "it must be 0 to 32766, was " + maxRetries);
        }
        Optional<Duration> life =
                spec.timeToLive().isPresent()
                        ? lifetime(spec.timeToLive().get())
                        : defaults.timeToLive();
        QueueSettings settings =
                new QueueSettings(
                                type,
                                maxDepth,
                                maxRetries,
                                positive(
                                        "ackTimeoutMs",
                                        spec.ackTimeout().orElse(defaults.ackTimeout())),
                                life,
                                notNegative("backoffMs", spec.backoff().orElse(defaults.backoff())),
                                spec.duplicates().orElse(defaults.dedupe()),
                                notNegative(
                                        "dedupeWindowMs",
                                        spec.dedupeWindow().orElse(defaults.dedupeWindow())),
                                spec.keepsDead().orElse(defaults.deadLetter()),
                                spec.durability().orElse(defaults.durability()),
                                singleActive,
                                notNegative("delayMs", spec.delay().orElse(defaults.delay())))
                        .withThrottle(
                                spec.ratePerSecond().isPresent()
                                        ? ThrottleLimits.rate(spec.ratePerSecond().getAsDouble())
                                        : defaults.ratePerSecond(),
                                spec.maxInFlight().isPresent()
                                        ? ThrottleLimits.inFlight(spec.maxInFlight().getAsInt())
                                        : defaults.maxInFlight())
                        .withUnusedTimeout(
                                spec.unusedTimeout().isPresent()
                                        ? unusedTimeout(spec.name(), spec.unusedTimeout().get())
                                        : defaults.unusedTimeout());
        return spec.isStream() || defaults.isStream() ? stream(spec, settings, defaults) : settings;
    }

    private static Optional<Duration> unusedTimeout(String queue, Duration time) {
        if (time.isZero()) {
            return Optional.empty();
        }
        if (QueueKind.of(queue).isReserved()) {
            throw MpregRequestException.field(
                    "unusedTimeoutMs",
                    "the node decides when queue '" + queue + "' ends; leave this setting out");
        }
        if (time.compareTo(Duration.ofSeconds(1)) < 0) {
            throw MpregRequestException.field(
                    "unusedTimeoutMs", "it must be at least 1 s, or 0 for never, was " + time);
        }
        return Optional.of(bounded(time));
    }

    /** Adds the retention to the other settings of a stream. */
    private static QueueSettings stream(
            QueueSpec spec, QueueSettings settings, QueueSettings before) {
        Optional<Duration> time =
                spec.retainTime().map(asked -> retainTime(asked)).or(before::retainTime);
        OptionalLong bytes =
                spec.retainBytes().isPresent() ? spec.retainBytes() : before.retainBytes();
        if (bytes.orElse(1) < 1) {
            throw MpregRequestException.field(
                    "retainBytes", "it must be at least 1, was " + bytes.getAsLong() + STAYS);
        }
        if (settings.type() != QueueType.FIFO) {
            throw MpregRequestException.field(
                    "type",
                    "a stream keeps the order of sending, so it cannot be "
                            + settings.type()
                            + "; use FIFO, or leave out retainMs and retainBytes");
        }
        if (settings.durability() == Durability.MEMORY) {
            throw MpregRequestException.field(
                    "durability",
                    "a stream is kept on disk, so it cannot be MEMORY; use OS or DISK");
        }
        if (spec.maxDepth().isPresent()) {
            throw MpregRequestException.field(
                    "maxDepth",
                    "a stream has no limit of depth; leave it out, and limit it by retainBytes");
        }
        return settings.withRetention(time, bytes);
    }

    private static Duration retainTime(Duration time) {
        if (Deadlines.millis(time) < 1) {
            throw MpregRequestException.field(
                    "retainMs", "it must be at least 1 ms, was " + time + STAYS);
        }
        return bounded(time);
    }

    /** Returns the refusal of something that only a stream can do. */
    static MpregRequestException noStream(String field, String queue, String operation) {
        return MpregRequestException.field(
                field,
                operation
                        + " needs a stream, but queue '"
                        + queue
                        + "' keeps no acknowledged messages; configure it with retainMs or retainBytes");
    }

    /** Returns the refusal of a consumer's selector at a stream. */
    static MpregRequestException noSelector(String stream) {
        return MpregRequestException.field(
                "selector",
                "queue '"
                        + stream
                        + "' is a stream, whose groups cannot leave messages behind; skip them in"
                        + " the listener, or use an ordinary queue");
    }

    /** Validates a time to live; zero means no expiry. */
    public static Optional<Duration> lifetime(Duration time) {
        return time.isZero() ? Optional.empty() : Optional.of(positive("ttlMs", time));
    }

    /** Checks a time that must be at least a millisecond. */
    static Duration positive(String field, Duration time) {
        if (Deadlines.millis(time) < 1) {
            throw MpregRequestException.field(field, "it must be at least 1 ms, was " + time);
        }
        return bounded(time);
    }

    /** Checks a time that may be zero. */
    public static Duration notNegative(String field, Duration time) {
        if (time.isNegative()) {
            throw MpregRequestException.field(field, "it must not be negative, was " + time);
        }
        return bounded(time);
    }

    /*
     * Caps an endless duration, so that it can be stored and reported in milliseconds.
     */
    private static Duration bounded(Duration time) {
        return Deadlines.millis(time) == Deadlines.NEVER ? MAX_DURATION : time;
    }
}
