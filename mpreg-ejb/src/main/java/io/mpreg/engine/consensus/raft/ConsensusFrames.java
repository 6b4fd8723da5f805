package io.mpreg.engine.consensus.raft;

import io.mpreg.engine.cluster.spi.FrameType;
import java.time.Duration;

/**
 * The frames between the replicas of one family of groups. A frame for a replica begins with its
 * token.
 *
 * @param catalogKind the kind of the catalog entries in which the replicas announce their groups
 * @param raft a message of MicroRaft
 * @param unknown the answer of a node that does not have the addressed replica
 */
public record ConsensusFrames(
        String catalogKind, FrameType raft, FrameType unknown, FrameType fetch, FrameType join) {
    /** The groups of replicated queues. */
    public static final ConsensusFrames QUEUES =
            new ConsensusFrames(
                    "replica-group",
                    FrameType.REPLICA_RAFT,
                    FrameType.REPLICA_UNKNOWN,
                    FrameType.REPLICA_FETCH,
                    FrameType.REPLICA_JOIN);

    /** The group of the registry's voters. */
    public static final ConsensusFrames VOTERS =
            new ConsensusFrames(
                    "voter-group",
                    FrameType.VOTER_RAFT,
                    FrameType.VOTER_UNKNOWN,
                    FrameType.VOTER_FETCH,
                    FrameType.VOTER_JOIN);

    /** The timeout of the requests. */
    public static final Duration TIMEOUT = Duration.ofSeconds(10);
}
