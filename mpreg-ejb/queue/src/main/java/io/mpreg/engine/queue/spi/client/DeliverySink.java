package io.mpreg.engine.queue.spi.client;

/** A listener that knows the class of its deliveries. An exception rejects the delivery. */
@FunctionalInterface
public interface DeliverySink<D extends NodeDelivery> {

    void onDelivery(D delivery) throws Exception;

    /** Returns whether a client in another edition than its session's has asked for long pauses. */
    default boolean asksForLongPauses() {
        return false;
    }
}
