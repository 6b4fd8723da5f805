package io.mpreg.api.queue;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;

/**
 * The settings for a new queue. Empty settings take the node's defaults.
 *
 * <pre>{@code
 * mpreg.queues().create(QueueSpec.builder("invoices").maxRetries(5).dedupe(Dedupe.ID).build());
 * }</pre>
 *
 * <p><b>Threads.</b> Immutable.
 *
 * @param name 1 to 200 characters: letters, digits and {@code . _ - : / @ % + =}
 * @param order the order of delivery
 * @param maxDepth the capacity in messages
 * @param maxRetries the number of redeliveries before a message becomes a dead letter
 * @param ackTimeout the time that a delivery may stay unsettled
 * @param timeToLive the maximum waiting time of a message; zero for no limit
 * @param backoff the pause before the first redelivery; it doubles each time
 * @param duplicates the deduplication mode
 * @param dedupeWindow the time for which deduplication keys are remembered
 * @param keepsDead whether undeliverable messages are kept as dead letters
 * @param durability the durability that a message has when its send completes
 * @param oneActive whether only one consumer of a group gets messages at a time
 * @param delay the delay before the first delivery of a message that has no delay of its own
 * @param replicas the number of nodes that store the queue: 1, 3, 5 or 7. A send completes when a
 *     majority has the message on disk
 * @param retainTime the time for which messages are kept, acknowledged or not; at least a
 *     millisecond. This setting or {@code retainBytes} makes the queue a stream, whose messages can
 *     be read again from any {@link io.mpreg.api.stream.StreamPosition}. A stream is FIFO and on
 *     disk, and has no {@code maxDepth}
 * @param retainBytes the size on disk above which a stream drops its oldest messages; at least 1.
 *     Whole files go, and the newest one stays
 * @param ratePerSecond the most deliveries per second, over all consumers, groups and nodes, and
 *     with redeliveries; they are spaced evenly. 0.000001 to 1,000,000, or zero for no limit
 * @param maxInFlight the most unsettled deliveries, likewise; zero for no limit
 * @param unusedTimeout the time without a consumer after which the queue is deleted, with its
 *     messages and bindings; at least a second, or zero for never
 * @since 0.1
 */
public record QueueSpec(
        String name,
        Optional<QueueType> order,
        OptionalInt maxDepth,
        OptionalInt maxRetries,
        Optional<Duration> ackTimeout,
        Optional<Duration> timeToLive,
        Optional<Duration> backoff,
        Optional<Dedupe> duplicates,
        Optional<Duration> dedupeWindow,
        Optional<Boolean> keepsDead,
        Optional<Durability> durability,
        Optional<Boolean> oneActive,
        Optional<Duration> delay,
        OptionalInt replicas,
        Optional<Duration> retainTime,
        OptionalLong retainBytes,
        OptionalDouble ratePerSecond,
        OptionalInt maxInFlight,
        Optional<Duration> unusedTimeout) {

    public QueueSpec {
        Objects.requireNonNull(name, "name");
        Objects.requireNonNull(order, "order");
        Objects.requireNonNull(oneActive, "oneActive");
        Objects.requireNonNull(maxDepth, "maxDepth");
        Objects.requireNonNull(maxRetries, "maxRetries");
        Objects.requireNonNull(ackTimeout, "ackTimeout");
        Objects.requireNonNull(timeToLive, "timeToLive");
        Objects.requireNonNull(backoff, "backoff");
        Objects.requireNonNull(duplicates, "duplicates");
        Objects.requireNonNull(keepsDead, "keepsDead");
        Objects.requireNonNull(delay, "delay");
        Objects.requireNonNull(replicas, "replicas");
        Objects.requireNonNull(dedupeWindow, "dedupeWindow");
        Objects.requireNonNull(durability, "durability");
        Objects.requireNonNull(retainTime, "retainTime");
        Objects.requireNonNull(retainBytes, "retainBytes");
        Objects.requireNonNull(ratePerSecond, "ratePerSecond");
        Objects.requireNonNull(maxInFlight, "maxInFlight");
        Objects.requireNonNull(unusedTimeout, "unusedTimeout");
    }

    /** Creates the settings of a queue that stays without consumers. */
    public QueueSpec(
            String name,
            Optional<QueueType> order,
            OptionalInt maxDepth,
            OptionalInt maxRetries,
            Optional<Duration> ackTimeout,
            Optional<Duration> timeToLive,
            Optional<Duration> backoff,
            Optional<Dedupe> duplicates,
            Optional<Duration> dedupeWindow,
            Optional<Boolean> keepsDead,
            Optional<Durability> durability,
            Optional<Boolean> oneActive,
            Optional<Duration> delay,
            OptionalInt replicas,
            Optional<Duration> retainTime,
            OptionalLong retainBytes,
            OptionalDouble ratePerSecond,
            OptionalInt maxInFlight) {
        this(
                name,
                order,
                maxDepth,
                maxRetries,
                ackTimeout,
                timeToLive,
                backoff,
                duplicates,
                dedupeWindow,
                keepsDead,
                durability,
                oneActive,
                delay,
                replicas,
                retainTime,
                retainBytes,
                ratePerSecond,
                maxInFlight,
                Optional.empty());
    }

    /** Creates settings without limits of the deliveries. */
    public QueueSpec(
            String name,
            Optional<QueueType> order,
            OptionalInt maxDepth,
            OptionalInt maxRetries,
            Optional<Duration> ackTimeout,
            Optional<Duration> timeToLive,
            Optional<Duration> backoff,
            Optional<Dedupe> duplicates,
            Optional<Duration> dedupeWindow,
            Optional<Boolean> keepsDead,
            Optional<Durability> durability,
            Optional<Boolean> oneActive,
            Optional<Duration> delay,
            OptionalInt replicas,
            Optional<Duration> retainTime,
            OptionalLong retainBytes) {
        this(
                name,
                order,
                maxDepth,
                maxRetries,
                ackTimeout,
                timeToLive,
                backoff,
                duplicates,
                dedupeWindow,
                keepsDead,
                durability,
                oneActive,
                delay,
                replicas,
                retainTime,
                retainBytes,
                OptionalDouble.empty(),
                OptionalInt.empty());
    }

    /** Creates settings without a retention. */
    public QueueSpec(
            String name,
            Optional<QueueType> order,
            OptionalInt maxDepth,
            OptionalInt maxRetries,
            Optional<Duration> ackTimeout,
            Optional<Duration> timeToLive,
            Optional<Duration> backoff,
            Optional<Dedupe> duplicates,
            Optional<Duration> dedupeWindow,
            Optional<Boolean> keepsDead,
            Optional<Durability> durability,
            Optional<Boolean> oneActive,
            Optional<Duration> delay,
            OptionalInt replicas) {
        this(
                name,
                order,
                maxDepth,
                maxRetries,
                ackTimeout,
                timeToLive,
                backoff,
                duplicates,
                dedupeWindow,
                keepsDead,
                durability,
                oneActive,
                delay,
                replicas,
                Optional.empty(),
                OptionalLong.empty());
    }

    /** Creates settings with the default number of replicas. */
    public QueueSpec(
            String name,
            Optional<QueueType> order,
            OptionalInt maxDepth,
            OptionalInt maxRetries,
            Optional<Duration> ackTimeout,
            Optional<Duration> timeToLive,
            Optional<Duration> backoff,
            Optional<Dedupe> duplicates,
            Optional<Duration> dedupeWindow,
            Optional<Boolean> keepsDead,
            Optional<Durability> durability,
            Optional<Boolean> oneActive,
            Optional<Duration> delay) {
        this(
                name,
                order,
                maxDepth,
                maxRetries,
                ackTimeout,
                timeToLive,
                backoff,
                duplicates,
                dedupeWindow,
                keepsDead,
                durability,
                oneActive,
                delay,
                OptionalInt.empty());
    }

    /** Creates settings with explicit deduplication and dead-letter choices, and no delay. */
    public QueueSpec(
            String name,
            QueueType type,
            OptionalInt maxDepth,
            OptionalInt maxRetries,
            Optional<Duration> ackTimeout,
            Optional<Duration> timeToLive,
            Optional<Duration> backoff,
            Dedupe dedupe,
            Optional<Duration> dedupeWindow,
            boolean deadLetter,
            Optional<Durability> durability,
            boolean singleActive) {
        this(
                name,
                type,
                maxDepth,
                maxRetries,
                ackTimeout,
                timeToLive,
                backoff,
                Optional.of(dedupe),
                dedupeWindow,
                Optional.of(deadLetter),
                durability,
                singleActive,
                Optional.empty());
    }

    /**
     * Creates settings in which {@link QueueType#FIFO} and a false {@code singleActive} count as
     * not set.
     */
    public QueueSpec(
            String name,
            QueueType type,
            OptionalInt maxDepth,
            OptionalInt maxRetries,
            Optional<Duration> ackTimeout,
            Optional<Duration> timeToLive,
            Optional<Duration> backoff,
            Optional<Dedupe> duplicates,
            Optional<Duration> dedupeWindow,
            Optional<Boolean> keepsDead,
            Optional<Durability> durability,
            boolean singleActive,
            Optional<Duration> delay) {
        this(
                name,
                Optional.of(type).filter(one -> one != QueueType.FIFO),
                maxDepth,
                maxRetries,
                ackTimeout,
                timeToLive,
                backoff,
                duplicates,
                dedupeWindow,
                keepsDead,
                durability,
                singleActive ? Optional.of(true) : Optional.empty(),
                delay);
    }

    /** Returns the order of delivery; {@link QueueType#FIFO} if it is not set. */
    public QueueType type() {
        return order.orElse(QueueType.FIFO);
    }

    /** Returns whether only one consumer of a group is active; false if that is not set. */
    public boolean singleActive() {
        return oneActive.orElse(false);
    }

    /** Returns the deduplication mode; {@link Dedupe#OFF} if it is not set. */
    public Dedupe dedupe() {
        return duplicates.orElse(Dedupe.OFF);
    }

    /** Returns whether dead letters are kept; true if that is not set. */
    public boolean deadLetter() {
        return keepsDead.orElse(true);
    }

    /** Returns whether these settings name a retention, and so ask for a stream. */
    public boolean isStream() {
        return retainTime.isPresent() || retainBytes.isPresent();
    }

    /**
     * Returns the settings in which a queue differs from this specification, by their names in
     * {@link QueueSettings}. Empty settings match any value, and so do {@link QueueType#FIFO} and a
     * false {@code singleActive}.
     *
     * <pre>{@code
     * if (!mpreg.queues().create(spec)) {
     *     QueueSettings has = mpreg.queues().info(spec.name()).orElseThrow().settings();
     *     spec.differences(has).forEach((name, one) -> ...);
     * }
     * }</pre>
     */
    public Map<String, Difference> differences(QueueSettings has) {
        Map<String, Difference> all = new LinkedHashMap<>();
        differ(all, "type", has.type(), order.filter(one -> one != QueueType.FIFO));
        differ(all, "maxDepth", has.maxDepth(), boxed(maxDepth));
        differ(all, "maxRetries", has.maxRetries(), boxed(maxRetries));
        differ(all, "ackTimeout", has.ackTimeout(), ackTimeout);
        differ(all, "timeToLive", has.timeToLive().orElse(Duration.ZERO), timeToLive);
        differ(all, "backoff", has.backoff(), backoff);
        differ(all, "dedupe", has.dedupe(), duplicates);
        differ(all, "dedupeWindow", has.dedupeWindow(), dedupeWindow);
        differ(all, "deadLetter", has.deadLetter(), keepsDead);
        differ(all, "durability", has.durability(), durability);
        differ(all, "singleActive", has.singleActive(), oneActive.filter(Boolean::booleanValue));
        differ(all, "delay", has.delay(), delay);
        differ(all, "replicas", has.replicas(), boxed(replicas));
        differ(all, "retainTime", has.retainTime().orElse(Duration.ZERO), retainTime);
        differ(
                all,
                "retainBytes",
                has.retainBytes().orElse(0),
                retainBytes.stream().boxed().findAny());
        differ(
                all,
                "ratePerSecond",
                has.ratePerSecond().orElse(0),
                ratePerSecond.stream().boxed().findAny());
        differ(all, "maxInFlight", has.maxInFlight().orElse(0), boxed(maxInFlight));
        differ(all, "unusedTimeout", has.unusedTimeout().orElse(Duration.ZERO), unusedTimeout);
        return all;
    }

    private static Optional<Integer> boxed(OptionalInt value) {
        return value.isPresent() ? Optional.of(value.getAsInt()) : Optional.empty();
    }

    private static void differ(
            Map<String, Difference> all, String name, Object has, Optional<?> asked) {
        asked.filter(value -> !value.equals(has))
                .ifPresent(value -> all.put(name, new Difference(has, value)));
    }

    /**
     * A setting whose actual value differs from the requested one.
     *
     * @param has the actual value; zero for no time to live, and for no limit
     * @param asked the requested value
     */
    public record Difference(Object has, Object asked) {

        @Override
        public String toString() {
            return has + " instead of " + asked;
        }
    }

    /** Returns the settings of a FIFO queue with the node's defaults. */
    public static QueueSpec named(String name) {
        return builder(name).build();
    }

    /** Creates a builder that starts from default settings. */
    public static Builder builder(String name) {
        return new Builder(name);
    }

    /** A builder of queue settings. <b>Not</b> thread-safe. */
    public static final class Builder {
        private final String name;
        private Optional<QueueType> type = Optional.empty();
        private OptionalInt maxDepth = OptionalInt.empty();
        private OptionalInt maxRetries = OptionalInt.empty();
        private Optional<Duration> ackTimeout = Optional.empty();
        private Optional<Duration> timeToLive = Optional.empty();
        private Optional<Duration> backoff = Optional.empty();
        private Optional<Dedupe> dedupe = Optional.empty();
        private Optional<Duration> dedupeWindow = Optional.empty();
        private Optional<Boolean> deadLetter = Optional.empty();
        private Optional<Durability> durability = Optional.empty();
        private Optional<Boolean> singleActive = Optional.empty();
        private OptionalInt replicas = OptionalInt.empty();
        private Optional<Duration> delay = Optional.empty();
        private Optional<Duration> retainTime = Optional.empty();
        private OptionalLong retainBytes = OptionalLong.empty();
        private OptionalDouble ratePerSecond = OptionalDouble.empty();
        private OptionalInt maxInFlight = OptionalInt.empty();
        private Optional<Duration> unusedTimeout = Optional.empty();

        private Builder(String name) {
            this.name = name;
        }

        public Builder type(QueueType value) {
            type = Optional.of(value);
            return this;
        }

        public Builder maxDepth(int messages) {
            maxDepth = OptionalInt.of(messages);
            return this;
        }

        public Builder maxRetries(int times) {
            maxRetries = OptionalInt.of(times);
            return this;
        }

        public Builder ackTimeout(Duration value) {
            ackTimeout = Optional.of(value);
            return this;
        }

        public Builder timeToLive(Duration value) {
            timeToLive = Optional.of(value);
            return this;
        }

        public Builder backoff(Duration value) {
            backoff = Optional.of(value);
            return this;
        }

        public Builder dedupe(Dedupe value) {
            dedupe = Optional.of(value);
            return this;
        }

        public Builder dedupeWindow(Duration value) {
            dedupeWindow = Optional.of(value);
            return this;
        }

        public Builder deadLetter(boolean kept) {
            deadLetter = Optional.of(kept);
            return this;
        }

        public Builder durability(Durability value) {
            durability = Optional.of(value);
            return this;
        }

        public Builder singleActive(boolean value) {
            singleActive = Optional.of(value);
            return this;
        }

        public Builder delay(Duration wait) {
            delay = Optional.of(wait);
            return this;
        }

        public Builder replicas(int nodes) {
            replicas = OptionalInt.of(nodes);
            return this;
        }

        /** Makes the queue a stream that keeps its messages for this time. */
        public Builder retainTime(Duration time) {
            retainTime = Optional.of(time);
            return this;
        }

        /** Makes the queue a stream that keeps this many bytes of messages. */
        public Builder retainBytes(long bytes) {
            retainBytes = OptionalLong.of(bytes);
            return this;
        }

        /** Limits the deliveries per second; zero removes the limit. */
        public Builder ratePerSecond(double deliveries) {
            ratePerSecond = OptionalDouble.of(deliveries);
            return this;
        }

        /** Limits the unsettled deliveries; zero removes the limit. */
        public Builder maxInFlight(int deliveries) {
            maxInFlight = OptionalInt.of(deliveries);
            return this;
        }

        /** Has the queue deleted once it has had no consumer for this time; zero keeps it. */
        public Builder unusedTimeout(Duration time) {
            unusedTimeout = Optional.of(time);
            return this;
        }

        public QueueSpec build() {
            return new QueueSpec(
                    name,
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
                    unusedTimeout);
        }
    }
}
