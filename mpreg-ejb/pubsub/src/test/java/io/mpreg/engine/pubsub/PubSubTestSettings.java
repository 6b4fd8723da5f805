package io.mpreg.engine.pubsub;

import io.mpreg.engine.RecordCopy;
import io.mpreg.engine.pubsub.spi.PubSubSettings;
import java.time.Duration;

/** The default settings with some of them changed. */
public final class PubSubTestSettings {

    private static final PubSubSettings BASE = PubSubSettings.defaults();

    private PubSubTestSettings() {}

    public static PubSubSettings subscriptions(int maxSubscriptions) {
        return RecordCopy.of(BASE).with("maxSubscriptions", maxSubscriptions).build();
    }

    public static PubSubSettings bytes(long bufferBytes, long durableBytes) {
        return RecordCopy.of(BASE)
                .with("bufferBytes", bufferBytes)
                .with("durableBytes", durableBytes)
                .build();
    }

    public static PubSubSettings durable(int durableMessages, Duration durableTime) {
        return RecordCopy.of(BASE)
                .with("durableMessages", durableMessages)
                .with("durableTime", durableTime)
                .with("dropsNames", true)
                .build();
    }

    /** Returns the defaults of pub/sub with another buffer capacity in messages. */
    public static PubSubSettings buffer(int messages) {
        return RecordCopy.of(BASE).with("buffer", messages).build();
    }

    /** Returns a copy with other backlog limits. */
    public static PubSubSettings backlog(
            PubSubSettings base, Duration time, int messages, long bytes) {
        return RecordCopy.of(base)
                .with("backlogTime", time)
                .with("backlogMessages", messages)
                .with("backlogBytes", bytes)
                .build();
    }
}
