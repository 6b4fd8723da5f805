package io.mpreg.engine.pubsub.spi;

import static io.mpreg.engine.SettingRanges.atLeast;
import static io.mpreg.engine.SettingRanges.notNegative;

import io.mpreg.api.queue.Durability;
import io.mpreg.api.topic.SlowConsumerPolicy;
import java.time.Duration;

/**
 * The limits of pub/sub.
 *
 * @param maxSubscriptions the maximum number of subscriptions on a node
 * @param maxPatterns the maximum number of patterns of a subscription
 * @param buffer the capacity of a subscriber's buffer in messages
 * @param bufferBytes the approximate capacity of a subscriber's buffer in bytes
 * @param blockTime the time a publisher waits for a subscriber with the policy BLOCK
 * @param backlogTime the time that messages are retained for replay
 * @param backlogMessages the messages retained per topic; 0 for none
 * @param backlogBytes the approximate size limit of the backlog
 * @param durableMessages the capacity in messages of a durable name without a listener
 * @param durableBytes the approximate capacity of such a name in bytes
 * @param durableTime the time a durable name lasts without a listener
 * @param durability the durability of persistent names; {@link Durability#MEMORY} disables them
 * @param dropLedger the number of recent drops that are remembered
 * @param quietTime the time that ending a subscription waits for a running listener
 * @param dedupeWindow the time that the id of an EXACTLY_ONCE publication is remembered
 * @param onSlow the policy of subscriptions that choose none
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
        Durability durability,
        int dropLedger,
        Duration quietTime,
        Duration dedupeWindow,
        SlowConsumerPolicy onSlow) {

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
                Durability.OS,
                256,
                Duration.ofSeconds(30),
                Duration.ofMinutes(5),
                SlowConsumerPolicy.DROP_OLDEST);
    }
}
