package io.mpreg.engine.route;

/** An interest that accepts the messages routed to it. */
public interface RouteReceiver extends Interest {

    /**
     * Takes a message.
     *
     * <p>Called on the publisher's thread: it must not block, throw or run foreign code.
     */
    void accept(UnifiedMessage message);
}
