package io.mpreg.engine.queue.spi;

import io.mpreg.api.queue.Durability;
import io.mpreg.engine.time.Deadlines;
import java.time.Duration;

/**
 * The limits of a subscription queue.
 *
 * @param messages the most guaranteed messages, and the most of any kind without a consumer
 * @param bytes the size at which these messages are too many as well
 * @param buffer the further messages without a guarantee that wait for a consumer
 * @param bufferBytes the same for their size
 * @param durability the level at which a message without a guarantee is stored
 */
public record SubscriptionLimits(
        int messages,
        long bytes,
        int buffer,
        long bufferBytes,
        Durability durability,
        Duration dedupeWindow) {

    public SubscriptionLimits {
        // Round to the stored precision, so that limits are still equal after they are read back.
        dedupeWindow = Duration.ofMillis(Deadlines.millis(dedupeWindow));
    }
}
