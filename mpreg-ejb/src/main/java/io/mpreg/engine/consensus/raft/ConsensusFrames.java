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
    public static final ConsensusFrames QUEUES = from(80, "replica-group");

    /** The group of the registry's voters. */
    public static final ConsensusFrames VOTERS = from(140, "voter-group");

    public static final FrameType FOUND = new FrameType(84, "found a group of replicas");
    public static final FrameType PLACE = new FrameType(85, "place replicas");
    public static final FrameType SURVEY = new FrameType(86, "measure a replica");
    public static final FrameType SECEDE = new FrameType(87, "recover a group of replicas");

    /** The timeout of the requests. */
    public static final Duration TIMEOUT = Duration.ofSeconds(10);

    private static ConsensusFrames from(int code, String catalogKind) {
        return new ConsensusFrames(
                catalogKind,
                new FrameType(code, "raft"),
                new FrameType(code + 1, "unknown replica"),
                new FrameType(code + 2, "fetch for a replica"),
                new FrameType(code + 3, "create a replica"));
    }
}
