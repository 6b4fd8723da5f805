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
                .build();
    }
}
