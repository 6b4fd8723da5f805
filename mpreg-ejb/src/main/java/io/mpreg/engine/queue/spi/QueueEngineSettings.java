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
 * @param maxBackoff the longest pause before a redelivery
 * @param maxBytes the approximate byte limit of one queue
 * @param maxQueues the limit of queues on a node
 * @param autoCreate true if a send creates a missing queue
 * @param prefetch the default limit of unsettled deliveries per consumer
 * @param maxFanOut the limit of queues for one topic-routed send
 * @param noMatch the action for a topic-routed send that matches no binding
 * @param cacheBytes the approximate size of the content cache of all queues
 * @param maxDeadLetters the limit of dead letters per queue; the oldest go first
 * @param groupTime the time after which a group without consumers is removed, unless it is the last
 * @param quietTime the time for which a closing consumer or node waits for a running listener
 * @param replication the settings of replicated queues
 * @param owners the settings for queues on other nodes
 * @param sends the options of a send that names none
 * @param bindings the bindings that the node makes whenever it starts
 * @param defined the queues of the node's definitions file, by name
 */
public record QueueEngineSettings(
        QueueSettings queue,
        Duration maxBackoff,
        long maxBytes,
        int maxQueues,
        boolean autoCreate,
        int prefetch,
        int maxFanOut,
        NoMatch noMatch,
        long cacheBytes,
        int maxDeadLetters,
        Duration groupTime,
        Duration quietTime,
        ReplicaSettings replication,
        OwnerSettings owners,
        SendDefaults sends,
        List<QueueBinding> bindings,
        Map<String, QueueSpec> defined) {

    /** The queue that keeps unroutable messages as dead letters. */
    public static final String UNROUTABLE = "unroutable";

    public QueueEngineSettings {
        bindings = List.copyOf(bindings);
        notNegative("maxBackoff", maxBackoff);
        notNegative("groupTime", groupTime);
        notNegative("quietTime", quietTime);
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
                        3,
                        Duration.ofSeconds(30),
                        Optional.empty(),
                        Duration.ofSeconds(1),
                        Dedupe.OFF,
                        Duration.ofMinutes(5),
                        true,
                        Durability.DISK,
                        false),
                Duration.ofMinutes(5),
                8L << 30,
                10_000,
                true,
                64,
                50,
                NoMatch.FAIL,
                16L << 20,
                10_000,
                Duration.ofHours(24),
                Duration.ofSeconds(30),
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

    /** The options of a send that names none. */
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
}
