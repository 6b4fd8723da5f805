package io.mpreg.api.queue;

import java.time.Duration;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;

/**
 * The effective settings of a queue, with defaults filled in. {@link QueueSpec} describes them.
 *
 * <p><b>Threads.</b> Immutable.
 *
 * @since 0.1
 */
public record QueueSettings(
        QueueType type,
        int maxDepth,
        int maxRetries,
        Duration ackTimeout,
        Optional<Duration> timeToLive,
        Duration backoff,
        Dedupe dedupe,
        Duration dedupeWindow,
        boolean deadLetter,
        Durability durability,
        boolean singleActive,
        Duration delay,
        int replicas,
        Optional<Duration> retainTime,
        OptionalLong retainBytes,
        OptionalDouble ratePerSecond,
        OptionalInt maxInFlight,
        Optional<Duration> unusedTimeout) {

    /** Creates the settings of a queue that stays without consumers. */
    public QueueSettings(
            QueueType type,
            int maxDepth,
            int maxRetries,
            Duration ackTimeout,
            Optional<Duration> timeToLive,
            Duration backoff,
            Dedupe dedupe,
            Duration dedupeWindow,
            boolean deadLetter,
            Durability durability,
            boolean singleActive,
            Duration delay,
            int replicas,
            Optional<Duration> retainTime,
            OptionalLong retainBytes,
            OptionalDouble ratePerSecond,
            OptionalInt maxInFlight) {
        this(
                type,
                maxDepth,
                maxRetries,
                ackTimeout,
                timeToLive,
                backoff,
                dedupe,
                dedupeWindow,
                deadLetter,
                durability,
                singleActive,
                delay,
                replicas,
                retainTime,
                retainBytes,
                ratePerSecond,
                maxInFlight,
                Optional.empty());
    }

    /** Creates the settings of a queue whose deliveries have no limits. */
    public QueueSettings(
            QueueType type,
            int maxDepth,
            int maxRetries,
            Duration ackTimeout,
            Optional<Duration> timeToLive,
            Duration backoff,
            Dedupe dedupe,
            Duration dedupeWindow,
            boolean deadLetter,
            Durability durability,
            boolean singleActive,
            Duration delay,
            int replicas,
            Optional<Duration> retainTime,
            OptionalLong retainBytes) {
        this(
                type,
                maxDepth,
                maxRetries,
                ackTimeout,
                timeToLive,
                backoff,
                dedupe,
                dedupeWindow,
                deadLetter,
                durability,
                singleActive,
                delay,
                replicas,
                retainTime,
                retainBytes,
                OptionalDouble.empty(),
                OptionalInt.empty());
    }

    /** Creates the settings of a queue that is no stream. */
    public QueueSettings(
            QueueType type,
            int maxDepth,
            int maxRetries,
            Duration ackTimeout,
            Optional<Duration> timeToLive,
            Duration backoff,
            Dedupe dedupe,
            Duration dedupeWindow,
            boolean deadLetter,
            Durability durability,
            boolean singleActive,
            Duration delay,
            int replicas) {
        this(
                type,
                maxDepth,
                maxRetries,
                ackTimeout,
                timeToLive,
                backoff,
                dedupe,
                dedupeWindow,
                deadLetter,
                durability,
                singleActive,
                delay,
                replicas,
                Optional.empty(),
                OptionalLong.empty());
    }

    /** Creates the settings of a queue that is not replicated. */
    public QueueSettings(
            QueueType type,
            int maxDepth,
            int maxRetries,
            Duration ackTimeout,
            Optional<Duration> timeToLive,
            Duration backoff,
            Dedupe dedupe,
            Duration dedupeWindow,
            boolean deadLetter,
            Durability durability,
            boolean singleActive,
            Duration delay) {
        this(
                type,
                maxDepth,
                maxRetries,
                ackTimeout,
                timeToLive,
                backoff,
                dedupe,
                dedupeWindow,
                deadLetter,
                durability,
                singleActive,
                delay,
                1);
    }

    /** Creates the settings of a queue without a delay. */
    public QueueSettings(
            QueueType type,
            int maxDepth,
            int maxRetries,
            Duration ackTimeout,
            Optional<Duration> timeToLive,
            Duration backoff,
            Dedupe dedupe,
            Duration dedupeWindow,
            boolean deadLetter,
            Durability durability,
            boolean singleActive) {
        this(
                type,
                maxDepth,
                maxRetries,
                ackTimeout,
                timeToLive,
                backoff,
                dedupe,
                dedupeWindow,
                deadLetter,
                durability,
                singleActive,
                Duration.ZERO);
    }

    /** Returns these settings with another number of replicas. */
    public QueueSettings withReplicas(int nodes) {
        return new QueueSettings(
                type,
                maxDepth,
                maxRetries,
                ackTimeout,
                timeToLive,
                backoff,
                dedupe,
                dedupeWindow,
                deadLetter,
                durability,
                singleActive,
                delay,
                nodes,
                retainTime,
                retainBytes,
                ratePerSecond,
                maxInFlight,
                unusedTimeout);
    }

    /** Returns these settings with another retention; with none, the queue is no stream. */
    public QueueSettings withRetention(Optional<Duration> time, OptionalLong bytes) {
        return new QueueSettings(
                type,
                maxDepth,
                maxRetries,
                ackTimeout,
                timeToLive,
                backoff,
                dedupe,
                dedupeWindow,
                deadLetter,
                durability,
                singleActive,
                delay,
                replicas,
                time,
                bytes,
                ratePerSecond,
                maxInFlight,
                unusedTimeout);
    }

    /** Returns these settings with other limits of the deliveries. */
    public QueueSettings withThrottle(OptionalDouble rate, OptionalInt inFlight) {
        return new QueueSettings(
                type,
                maxDepth,
                maxRetries,
                ackTimeout,
                timeToLive,
                backoff,
                dedupe,
                dedupeWindow,
                deadLetter,
                durability,
                singleActive,
                delay,
                replicas,
                retainTime,
                retainBytes,
                rate,
                inFlight,
                unusedTimeout);
    }

    /** Returns these settings with another time for which the queue may be without consumers. */
    public QueueSettings withUnusedTimeout(Optional<Duration> time) {
        return new QueueSettings(
                type,
                maxDepth,
                maxRetries,
                ackTimeout,
                timeToLive,
                backoff,
                dedupe,
                dedupeWindow,
                deadLetter,
                durability,
                singleActive,
                delay,
                replicas,
                retainTime,
                retainBytes,
                ratePerSecond,
                maxInFlight,
                time);
    }

    /** Returns whether the queue has a {@link #ratePerSecond} or a {@link #maxInFlight}. */
    public boolean isThrottled() {
        return ratePerSecond.isPresent() || maxInFlight.isPresent();
    }

    /** Returns whether the queue has a retention. {@link #maxDepth} does not apply to it then. */
    public boolean isStream() {
        return retainTime.isPresent() || retainBytes.isPresent();
    }
}
