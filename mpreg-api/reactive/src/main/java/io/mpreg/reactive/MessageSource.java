package io.mpreg.reactive;

import org.jspecify.annotations.Nullable;

/**
 * The node's side of one subscriber of an incoming channel.
 *
 * <p><b>Threads.</b> {@link #fetch} and {@link #poll} are for the subscriber's loop; the others are
 * thread-safe.
 */
interface MessageSource {

    /**
     * Attaches to the node if that is needed, and asks it for messages. This may wait for a node.
     * The source signals the loop when there is more to do.
     *
     * @param wanted whether the subscriber has demand
     */
    void fetch(boolean wanted);

    /** Returns the next message, or null if none has arrived. */
    @Nullable IncomingMessage poll();

    /** Returns whether the source has still to reach a node for the first time. */
    boolean isStarting();

    /** Returns whether the application has messages that it has to settle. */
    boolean hasUnsettled();

    /** Detaches, and returns the messages that the application has not got. */
    void close();

    /** Returns the application's unsettled messages too, and completes the log. */
    void abandon();
}
