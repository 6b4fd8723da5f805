package io.mpreg.engine.queue.spi.message;

/** The prefixes of the queues in which messages wait between clusters. */
public final class TransitNames {

    /** Of the link queues; the target cluster follows. */
    public static final String LINK = "mpreg.federation.link.";

    /** Of the holding queues in a gateway's own store; the source cluster and the queue follow. */
    public static final String HELD = "mpreg.federation.held.";

    /** Of the replicated holding queues. */
    public static final String HELD_REPLICATED = "mpreg.federation.replicated.held.";

    private TransitNames() {}
}
