package io.mpreg.engine.consensus.raft;

import io.mpreg.engine.cluster.spi.BodyCodec;
import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.cluster.spi.Lane;
import io.mpreg.engine.cluster.spi.MemberQuestion;
import io.mpreg.engine.consensus.spi.Attachment;
import io.mpreg.engine.consensus.spi.MachineFiles;
import io.mpreg.engine.consensus.spi.ReplicaIdentity;
import io.mpreg.wire.form.Nothing;
import java.time.Duration;
import java.util.List;

/**
 * The frames between the replicas of one family of groups. A frame for a replica begins with its
 * token.
 *
 * @param catalogKind the kind of the catalog entries in which the replicas announce their groups
 * @param raft a message of MicroRaft
 * @param unknown the answer of a node that does not have the addressed replica
 */
public record ConsensusProtocol(
        String catalogKind,
        FrameType raft,
        FrameType unknown,
        MemberQuestion<Wanted, List<Attachment>> fetch,
        MemberQuestion<ReplicaIdentity, Nothing> join) {
    /**
     * The references of the attachments that a replica lacks, and the token of one that has them.
     */
    public record Wanted(long token, List<Long> refs) {}

    /** The place in a group's {@link MachineFiles} from which a replica lacks records. */
    public record WantedBlock(String group, int file, long from) {}

    /** The timeout of the questions. */
    public static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** The request for a block of a file. Only the groups of queues have files. */
    public static final MemberQuestion<WantedBlock, MachineFiles.Block> FILES =
            question(
                            FrameType.REPLICA_FILES,
                            BodyCodec.of(WantedBlock.class),
                            BodyCodec.binary(MachineFiles.Block::write, MachineFiles.Block::read))
                    .in(Lane.BULK);

    /** The groups of replicated queues. */
    public static final ConsensusProtocol QUEUES =
            new ConsensusProtocol(
                    "replica-group",
                    FrameType.REPLICA_RAFT,
                    FrameType.REPLICA_UNKNOWN,
                    fetch(FrameType.REPLICA_FETCH),
                    join(FrameType.REPLICA_JOIN));

    /** The group of the registry's voters. */
    public static final ConsensusProtocol VOTERS =
            new ConsensusProtocol(
                    "voter-group",
                    FrameType.VOTER_RAFT,
                    FrameType.VOTER_UNKNOWN,
                    fetch(FrameType.VOTER_FETCH),
                    join(FrameType.VOTER_JOIN));

    /** Declares a question between the hosts of replicas. */
    public static <Q, A> MemberQuestion<Q, A> question(
            FrameType type, BodyCodec<Q> request, BodyCodec<A> answer) {
        return new MemberQuestion<>(type, request, answer, Lane.REPLICATION, TIMEOUT);
    }

    private static MemberQuestion<Wanted, List<Attachment>> fetch(FrameType type) {
        BodyCodec<List<Attachment>> found =
                BodyCodec.binary(
                        (all, out) -> out.list(all, Attachment::write),
                        in -> in.list(Attachment::read));
        return question(type, BodyCodec.of(Wanted.class), found).in(Lane.BULK);
    }

    private static MemberQuestion<ReplicaIdentity, Nothing> join(FrameType type) {
        return question(type, BodyCodec.of(ReplicaIdentity.class), BodyCodec.NOTHING);
    }
}
