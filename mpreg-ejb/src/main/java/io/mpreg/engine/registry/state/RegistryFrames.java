package io.mpreg.engine.registry.state;

import io.mpreg.engine.cluster.spi.FrameType;

/** The requests between the nodes of a registry. */
public final class RegistryFrames {
    /** A {@link Renewal}; the leader answers with a {@link Delta}. */
    public static final FrameType RENEW = new FrameType(144, "renew a lease");

    /** A {@link Proposal}; the leader answers with its outcome. */
    public static final FrameType PROPOSE = new FrameType(145, "change the registry");

    /** The question whether the voters can do without the asking node. */
    public static final FrameType RETIRE = new FrameType(146, "leave the voters");

    /** The question for the nodes as the leader sees them. */
    public static final FrameType NODES = new FrameType(147, "list the nodes");

    /** The order to continue the registry from the addressee's copy. */
    public static final FrameType RECOVER = new FrameType(148, "recover the registry");

    private RegistryFrames() {}
}
