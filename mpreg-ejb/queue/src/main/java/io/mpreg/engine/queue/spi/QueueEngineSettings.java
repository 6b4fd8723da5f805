package io.mpreg.engine.queue.spi;

import static io.mpreg.engine.SettingRanges.atLeast;
import static io.mpreg.engine.SettingRanges.notNegative;

import io.mpreg.api.Guarantee;
import io.mpreg.api.queue.Dedupe;
import io.mpreg.api.queue.Durability;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSettings;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.QueueType;
import io.mpreg.api.queue.SendStrategy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The limits and defaults of queues.
 *
 * @param queue the defaults for a new queue
 * @param maxBackoff {@code mpreg.queue.max-backoff}: the longest pause before a redelivery. With
 *     {@code edition} it is 5m, or {@code long-backoff} for long retries.
 * @param longBackoff {@code mpreg.queue.long-backoff}: the longest pause of the long retries of
 *     edition 0.5, unless {@code max-backoff} is a time
 * @param fixedRetries whether {@code mpreg.queue.max-retries} is a number, which long retries do
 *     not replace
 * @param maxBytes {@code mpreg.queue.max-bytes}: the approximate size limit of a queue
 * @param maxQueues {@code mpreg.queue.max-queues}: the limit of queues per node, not counting
 *     persistent names
 * @param autoCreate {@code mpreg.queue.auto-create}: whether a send creates a missing queue
 * @param prefetch {@code mpreg.queue.prefetch}: the default limit of unsettled deliveries per
 *     consumer. At most 65535 take effect.
 * @param maxFanOut {@code mpreg.queue.max-fan-out}: the number of queues beyond which a send by
 *     topic drops its copies. With {@code never}, it reaches all its queues.
 * @param noMatch {@code mpreg.queue.no-match}: the action for a topic-routed send that reaches no
 *     queue
 * @param cacheBytes {@code mpreg.queue.memory}: the heap for the messages of all queues, plus a
 *     quarter for read-ahead. Other messages are read from disk on delivery.
 * @param maxDeadLetters {@code mpreg.queue.max-dead-letters}: the number of dead letters beyond
 *     which a queue deletes its oldest. With {@code never}, it keeps all, and those beyond 10,000
 *     count towards its depth.
 * @param dropsDeadLetters whether that key is a number, not {@code never}
 * @param groupTime {@code mpreg.queue.group-time}: the time after which a group without consumers
 *     is deleted, unless it is the last. Its messages become dead letters, and a due {@code
 *     BROADCAST} or {@code QUORUM} message waits only as long for an absent receiver. With {@code
 *     never}, all these messages wait, and only an empty group is deleted, after a day.
 * @param dropsGroups whether that key is a time, not {@code never}
 * @param quietTime {@code mpreg.queue.quiet-time}: how long a closing consumer or node waits for a
 *     running listener
 * @param unreadableWait {@code mpreg.queue.unreadable-wait}: how long a message waits for a
 *     consumer that can decode it, from the first one that could not. With 0 it is a dead letter at
 *     once.
 * @param replication the settings of replicated queues
 * @param owners the settings for queues on other nodes
 * @param sends the options of a send that names none
 * @param bindings {@code mpreg.queue.bindings}: the bindings made at each start, comma-separated:
 *     {@code <queue> <topic pattern> [priority=n] [weight=n] [guarantee=EXACTLY_ONCE] [all=true]
 *     [enabled=false] [selector=(condition)]}. See {@code docs/how-to/queues.md#declare-bindings}.
 * @param defined the queues of the node's definitions file, by name
 */
public record QueueEngineSettings(
        QueueSettings queue,
        Duration maxBackoff,
        Duration longBackoff,
        boolean fixedRetries,
        long maxBytes,
        int maxQueues,
        boolean autoCreate,
        int prefetch,
        int maxFanOut,
        NoMatch noMatch,
        long cacheBytes,
        int maxDeadLetters,
        boolean dropsDeadLetters,
        Duration groupTime,
        boolean dropsGroups,
        Duration quietTime,
        Duration unreadableWait,
        ReplicaSettings replication,
        OwnerSettings owners,
        SendDefaults sends,
        List<QueueBinding> bindings,
        Map<String, QueueSpec> defined) {

    /** The retries of a queue for which nobody has set a number. */
    public static final int DEFAULT_RETRIES = 3;

    /** The queue that keeps unroutable messages as dead letters. */
    public static final String UNROUTABLE = "unroutable";

    public QueueEngineSettings {
        bindings = List.copyOf(bindings);
        notNegative("maxBackoff", maxBackoff);
        notNegative("longBackoff", longBackoff);
        notNegative("groupTime", groupTime);
        notNegative("quietTime", quietTime);
        notNegative("unreadableWait", unreadableWait);
        atLeast("maxBytes", maxBytes, 1);
        atLeast("maxQueues", maxQueues, 1);
        atLeast("prefetch", prefetch, 1);
        atLeast("maxFanOut", maxFanOut, 1);
        atLeast("cacheBytes", cacheBytes, 0);
        atLeast("maxDeadLetters", maxDeadLetters, 1);
    }

    /** Returns the settings of a node without configuration. */
    public static QueueEngineSettings defaults() {
        return new QueueEngineSettings(
                new QueueSettings(
                        QueueType.FIFO,
                        100_000,
                        DEFAULT_RETRIES,
                        Duration.ofSeconds(30),
                        Optional.empty(),
                        Duration.ofSeconds(1),
                        Dedupe.OFF,
                        Duration.ofMinutes(5),
                        true,
                        Durability.DISK,
                        false),
                Duration.ofMinutes(5),
                Duration.ofHours(4),
                false,
                8L << 30,
                10_000,
                true,
                64,
                100_000_000,
                NoMatch.FAIL,
                16L << 20,
                10_000,
                false,
                Duration.ofHours(24),
                false,
                Duration.ofSeconds(30),
                Duration.ofHours(24),
                ReplicaSettings.PRESET,
                OwnerSettings.PRESET,
                SendDefaults.PRESET,
                List.of(),
                Map.of());
    }

    /**
     * Fills in the settings that cannot change from the definitions file, so that whoever creates a
     * queue before the import does not spoil that.
     */
    public QueueSpec asDefined(QueueSpec spec) {
        QueueSpec file = defined.get(spec.name());
        if (file == null) {
            return spec;
        }
        return new QueueSpec(
                spec.name(),
                spec.order().or(file::order),
                spec.maxDepth(),
                spec.maxRetries(),
                spec.ackTimeout(),
                spec.timeToLive(),
                spec.backoff(),
                spec.duplicates(),
                spec.dedupeWindow(),
                spec.keepsDead(),
                spec.durability().or(file::durability),
                spec.oneActive().or(file::oneActive),
                spec.delay(),
                spec.replicas(),
                spec.retainTime(),
                spec.retainBytes(),
                spec.ratePerSecond(),
                spec.maxInFlight(),
                spec.unusedTimeout());
    }

    /**
     * The options of a send that names none.
     *
     * @param guarantee {@code mpreg.queue.guarantee}: the guarantee of a send if neither sender nor
     *     binding names one
     * @param strategy {@code mpreg.queue.strategy}: the default strategy of a topic-routed send
     */
    public record SendDefaults(Guarantee guarantee, SendStrategy strategy) {
        /** The defaults of a node without configuration. */
        public static final SendDefaults PRESET =
                new SendDefaults(Guarantee.AT_LEAST_ONCE, SendStrategy.FANOUT_ALL);

        /** Gives a message the default guarantee, unless it has its own. */
        public QueueMessage applyTo(QueueMessage message) {
            return message.guaranteeSet() || message.guarantee() == guarantee
                    ? message
                    : message.guarantee(guarantee);
        }
    }

    /** The action for a topic-routed send that matches no binding. */
    public enum NoMatch {
        /** The send fails. */
        FAIL,
        /** The message goes to the queue with the topic's name; without one, the send fails. */
        FALLBACK_DIRECT,
        /** The send is retried a few times in case a binding appears, then fails. */
        RETRY_WITH_BACKOFF,
        /** The message is dropped, and the receipt names no queue. */
        DROP,
        /** The message becomes a dead letter of {@link QueueEngineSettings#UNROUTABLE}. */
        DEAD_LETTER
    }

    /**
     * Returns whether a queue's backoff differs from the node's default, or that default was
     * raised.
     */
    public boolean hasChosenBackoff(QueueSettings settings) {
        return !settings.backoff().equals(queue.backoff())
                || settings.backoff().compareTo(defaults().queue.backoff()) > 0;
    }
}
