package io.mpreg.api.queue;

import java.time.Duration;
import java.util.Optional;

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
        int replicas) {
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
                nodes);
    }
}
