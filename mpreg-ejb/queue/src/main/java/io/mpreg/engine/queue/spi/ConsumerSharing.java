package io.mpreg.engine.queue.spi;

/**
 * The relation of a consumer to the others at its queue. At a subscription queue a new consumer
 * displaces the present ones, unless all are {@link #SHARED}. Such a consumer starts without
 * credit, and an acknowledgement does not renew it.
 */
public enum ConsumerSharing {
    /** A consumer of an ordinary queue. */
    ORDINARY,
    /** The only consumer. */
    SOLE,
    /** Like {@link #SOLE}, but refused while one of its kind on another node is attached. */
    IN_PROCESS,
    /** One of several, of which the oldest gets the messages. */
    SHARED
}
