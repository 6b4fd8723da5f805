package io.mpreg.engine.pubsub.spi;

import static io.mpreg.engine.SettingRanges.atLeast;
import static io.mpreg.engine.SettingRanges.notNegative;

import io.mpreg.api.queue.Durability;
import io.mpreg.api.topic.SlowConsumerPolicy;
import java.time.Duration;

/**
 * The limits of pub/sub.
 *
 * @param maxSubscriptions {@code mpreg.pubsub.max-subscriptions}: the limit of subscriptions per
 *     node, including all persistent names of the cluster
 * @param maxPatterns {@code mpreg.pubsub.max-patterns}: the limit of patterns per subscription
 * @param buffer {@code mpreg.pubsub.buffer}: the messages that may wait for a subscriber before its
 *     slow-consumer policy applies
 * @param bufferBytes {@code mpreg.pubsub.buffer-bytes}: the approximate size limit of a
 *     subscriber's buffer
 * @param blockTime {@code mpreg.pubsub.block-time}: how long a publisher waits for a subscriber
 *     with the policy {@code BLOCK}
 * @param backlogTime {@code mpreg.pubsub.backlog-time}: how long messages are kept for replay
 * @param backlogMessages {@code mpreg.pubsub.backlog-messages}: the messages kept for replay per
 *     topic
 * @param backlogBytes {@code mpreg.pubsub.backlog-bytes}: the size limit of all messages kept for
 *     replay
 * @param durableMessages {@code mpreg.pubsub.durable-messages}: the messages kept for a durable
 *     name without a listener. For a persistent name it always limits the unfinished guaranteed
 *     messages.
 * @param durableBytes {@code mpreg.pubsub.durable-bytes}: the approximate size limit of a durable
 *     name's messages
 * @param durableTime {@code mpreg.pubsub.durable-time}: the time after which a durable name without
 *     a listener is deleted with its messages. With {@code never}, a persistent name stays while it
 *     has guaranteed messages, and other names are deleted after a day.
 * @param dropsNames whether that key is a time, not {@code never}
 * @param durability {@code mpreg.pubsub.durability}: how a persistent name stores messages without
 *     a guarantee. With {@code MEMORY}, the node refuses persistent names.
 * @param dropLedger {@code mpreg.pubsub.drop-ledger}: the recent drops that are remembered
 *     individually
 * @param quietTime {@code mpreg.pubsub.quiet-time}: how long closing a subscription waits for its
 *     listener
 * @param dedupeWindow {@code mpreg.pubsub.dedupe-window}: how long the id of an {@code
 *     EXACTLY_ONCE} publication is remembered. Beyond 100000 ids or a quarter of {@code
 *     mpreg.node.memory}, the oldest are evicted.
 * @param onSlow {@code mpreg.pubsub.on-slow}: the default slow-consumer policy, also for annotated
 *     methods. {@code DISCONNECT} stops such a method until its application restarts.
 * @param logUnmatched {@code mpreg.pubsub.log-unmatched}: whether each publication that reaches
 *     nobody is logged
 */
public record PubSubSettings(
        int maxSubscriptions,
        int maxPatterns,
        int buffer,
        long bufferBytes,
        Duration blockTime,
        Duration backlogTime,
        int backlogMessages,
        long backlogBytes,
        int durableMessages,
        long durableBytes,
        Duration durableTime,
        boolean dropsNames,
        Durability durability,
        int dropLedger,
        Duration quietTime,
        Duration dedupeWindow,
        SlowConsumerPolicy onSlow,
        boolean logUnmatched) {

    public PubSubSettings {
        atLeast("maxSubscriptions", maxSubscriptions, 1);
        atLeast("maxPatterns", maxPatterns, 1);
        atLeast("buffer", buffer, 1);
        atLeast("bufferBytes", bufferBytes, 1);
        notNegative("blockTime", blockTime);
        notNegative("backlogTime", backlogTime);
        atLeast("backlogMessages", backlogMessages, 0);
        atLeast("backlogBytes", backlogBytes, 0);
        atLeast("durableMessages", durableMessages, 1);
        atLeast("durableBytes", durableBytes, 1);
        notNegative("durableTime", durableTime);
        atLeast("dropLedger", dropLedger, 1);
        notNegative("quietTime", quietTime);
        notNegative("dedupeWindow", dedupeWindow);
    }

    /** Returns the settings of a node without configuration. */
    public static PubSubSettings defaults() {
        return new PubSubSettings(
                100_000,
                100,
                4_096,
                16L << 20,
                Duration.ofSeconds(1),
                Duration.ofHours(1),
                1_000,
                64L << 20,
                10_000,
                64L << 20,
                Duration.ofHours(24),
                false,
                Durability.OS,
                256,
                Duration.ofSeconds(30),
                Duration.ofMinutes(5),
                SlowConsumerPolicy.DROP_OLDEST,
                false);
    }
}
