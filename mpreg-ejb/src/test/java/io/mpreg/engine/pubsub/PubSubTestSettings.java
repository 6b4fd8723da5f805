package io.mpreg.engine.pubsub;

import io.mpreg.engine.pubsub.spi.PubSubSettings;
import java.time.Duration;

/** The default settings with some of them changed. */
public final class PubSubTestSettings {

    private static final PubSubSettings BASE = PubSubSettings.defaults();

    private PubSubTestSettings() {}

    public static PubSubSettings subscriptions(int maxSubscriptions) {
        return new PubSubSettings(
                maxSubscriptions,
                BASE.maxPatterns(),
                BASE.buffer(),
                BASE.bufferBytes(),
                BASE.blockTime(),
                BASE.backlogTime(),
                BASE.backlogMessages(),
                BASE.backlogBytes(),
                BASE.durableMessages(),
                BASE.durableBytes(),
                BASE.durableTime(),
                BASE.durability(),
                BASE.dropLedger(),
                BASE.quietTime(),
                BASE.dedupeWindow());
    }

    public static PubSubSettings bytes(long bufferBytes, long durableBytes) {
        return new PubSubSettings(
                BASE.maxSubscriptions(),
                BASE.maxPatterns(),
                BASE.buffer(),
                bufferBytes,
                BASE.blockTime(),
                BASE.backlogTime(),
                BASE.backlogMessages(),
                BASE.backlogBytes(),
                BASE.durableMessages(),
                durableBytes,
                BASE.durableTime(),
                BASE.durability(),
                BASE.dropLedger(),
                BASE.quietTime(),
                BASE.dedupeWindow());
    }

    public static PubSubSettings durable(int durableMessages, Duration durableTime) {
        return new PubSubSettings(
                BASE.maxSubscriptions(),
                BASE.maxPatterns(),
                BASE.buffer(),
                BASE.bufferBytes(),
                BASE.blockTime(),
                BASE.backlogTime(),
                BASE.backlogMessages(),
                BASE.backlogBytes(),
                durableMessages,
                BASE.durableBytes(),
                durableTime,
                BASE.durability(),
                BASE.dropLedger(),
                BASE.quietTime(),
                BASE.dedupeWindow());
    }
}
