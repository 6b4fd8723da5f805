package io.mpreg.engine.queue;

import io.mpreg.api.queue.Consumer;
import io.mpreg.api.queue.Delivery;
import io.mpreg.engine.queue.live.LocalConsumer;
import io.mpreg.engine.queue.live.LocalDelivery;
import io.mpreg.engine.queue.state.ConsumerEnd;

/**
 * Ends consumers otherwise than by closing them, and looks after what they have got.
 *
 * <p><b>Threads.</b> Stateless.
 */
public final class SessionConsumers {

    private SessionConsumers() {}

    /**
     * Ends a consumer of this node whose client is gone, or whose place another one takes:
     * everything that it has not settled returns at once, also if it was closed before. It may come
     * back under its id: what was sent to it in particular waits for it for a time, where {@link
     * Consumer#close()} gives that up.
     */
    public static void lost(Consumer consumer) {
        if (consumer instanceof LocalConsumer known) {
            known.end(ConsumerEnd.LOST);
        } else {
            consumer.close();
        }
    }

    /**
     * Lets go of a long payload of a delivery of this node that waits to be settled; who asks for
     * it gets it from the store.
     */
    public static void unload(Delivery<?> delivery) {
        if (delivery instanceof LocalDelivery known) {
            known.unload();
        }
    }

    /** Whether a delivery of this node was settled, or its time is up. */
    public static boolean isSettled(Delivery<?> delivery) {
        return delivery instanceof LocalDelivery known && known.isSettled();
    }
}
