package io.mpreg.engine.queue.spi.client;

import java.util.Optional;

/** A listener that knows the class of its deliveries. An exception rejects the delivery. */
@FunctionalInterface
public interface DeliverySink<D extends NodeDelivery> {

    void onDelivery(D delivery) throws Exception;

    /** Returns whether a client in another edition than its session's has asked for long pauses. */
    default boolean asksForLongPauses() {
        return false;
    }

    /** Returns the part that takes a stream's messages in blocks, if the listener has one. */
    default Optional<LeaseSink> leases() {
        return Optional.empty();
    }
}
