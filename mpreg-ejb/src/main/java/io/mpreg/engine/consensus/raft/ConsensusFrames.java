package io.mpreg.engine.consensus.raft;

import io.mpreg.engine.cluster.spi.FrameType;
import java.time.Duration;

/**
 * The frames between the nodes of consensus groups. A frame for a replica begins with its token.
 */
public final class ConsensusFrames {
    /** A message of MicroRaft. */
    public static final FrameType RAFT = new FrameType(80, "raft");

    /** The answer of a node that does not have the addressed replica. */
    public static final FrameType UNKNOWN = new FrameType(81, "unknown replica");

    public static final FrameType FETCH = new FrameType(82, "fetch for a replica");
    public static final FrameType JOIN = new FrameType(83, "create a replica");
    public static final FrameType FOUND = new FrameType(84, "found a group of replicas");
    public static final FrameType PLACE = new FrameType(85, "place replicas");

    /** The timeout of the requests. */
    public static final Duration TIMEOUT = Duration.ofSeconds(10);

    private ConsensusFrames() {}
}
