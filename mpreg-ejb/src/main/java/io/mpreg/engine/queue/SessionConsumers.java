package io.mpreg.engine.queue;

import io.mpreg.api.queue.Consumer;
import io.mpreg.api.queue.Delivery;
import io.mpreg.engine.queue.cluster.consume.ForwardedDelivery;
import io.mpreg.engine.queue.cluster.consume.RoamingConsumer;
import io.mpreg.engine.queue.live.LocalConsumer;
import io.mpreg.engine.queue.live.LocalDelivery;
import io.mpreg.engine.queue.state.ConsumerEnd;

/**
 * Operations on consumers and deliveries that sessions need beyond the public API.
 *
 * <p><b>Threads.</b> Stateless.
 */
public final class SessionConsumers {

    private SessionConsumers() {}

    /**
     * Ends a consumer whose client is gone or that is being replaced. Its unsettled deliveries
     * return at once, even if it was already closed. Unlike after {@link Consumer#close()},
     * messages addressed to the consumer wait a while for it to come back.
     */
    public static void lost(Consumer consumer) {
        end(consumer, ConsumerEnd.LOST);
    }

    /**
     * Works like {@link #lost} for a client that has vanished without a word. Its oldest unsettled
     * delivery counts as failed, because that message may have killed it.
     */
    public static void crashed(Consumer consumer) {
        end(consumer, ConsumerEnd.CRASHED);
    }

    private static void end(Consumer consumer, ConsumerEnd how) {
        if (consumer instanceof LocalConsumer known) {
            known.end(how);
        } else if (consumer instanceof RoamingConsumer roaming) {
            roaming.end(how);
        } else {
            consumer.close();
        }
    }

    /**
     * Drops the large payload of an unsettled delivery from the heap. It is read again on demand.
     */
    public static void unload(Delivery<?> delivery) {
        if (delivery instanceof LocalDelivery known) {
            known.unload();
        }
    }

    /** Returns whether a delivery of this node was settled or has timed out. */
    public static boolean isSettled(Delivery<?> delivery) {
        return delivery instanceof ForwardedDelivery forwarded
                ? forwarded.isSettled()
                : delivery instanceof LocalDelivery known && known.isSettled();
    }
}
