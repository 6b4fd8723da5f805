package io.mpreg.engine.queue.spi;

import io.mpreg.engine.topic.QueueKind;

/** The prefixes of the queues in which messages wait between clusters. */
public final class TransitNames {

    /** Of the link queues; the target cluster follows. */
    public static final String LINK = QueueKind.LINK.prefixes().get(0);

    /** Of the holding queues in a gateway's own store; the source cluster and the queue follow. */
    public static final String HELD = QueueKind.HELD.prefixes().get(0);

    /** Of the replicated holding queues. */
    public static final String HELD_REPLICATED = QueueKind.HELD.prefixes().get(1);

    private TransitNames() {}
}
