package io.mpreg.engine.pubsub.event;

import io.mpreg.api.MpregSystem;
import io.mpreg.engine.monitor.EventChunk;
import io.mpreg.engine.pubsub.spi.MessageBatch;
import io.mpreg.engine.route.UnifiedMessage;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the last chunk of delivery events. Many subscriptions usually get the same batch, so
 * their chunks can share its data.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads; concurrent deliveries of different
 * messages simply share nothing.
 */
final class SharedDeliveryChunks {

    private volatile @Nullable EventChunk last;

    /** Returns the delivery events for a range of live messages in a batch. */
    EventChunk chunk(
            MessageBatch batch, int from, int count, long now, Map<String, String> details) {
        EventChunk before = last;
        if (before != null && isSame(before, batch, from, count, now)) {
            return before.with(details);
        }
        EventChunk chunk =
                new EventChunk(DeliveryRecorder.TYPE, MpregSystem.PUBSUB, details, count);
        for (int i = 0; i < count; i++) {
            UnifiedMessage message = batch.get(from + i);
            chunk.add(
                    message.id(),
                    ExchangeEvents.correlation(message),
                    message.topic(),
                    now,
                    ExchangeEvents.latency(message, now, false));
        }
        last = chunk;
        return chunk;
    }

    private static boolean isSame(
            EventChunk before, MessageBatch batch, int from, int count, long now) {
        if (before.size() != count) {
            return false;
        }
        for (int i = 0; i < count; i++) {
            if (!before.isAbout(i, batch.get(from + i).id(), now)) {
                return false;
            }
        }
        return true;
    }
}
