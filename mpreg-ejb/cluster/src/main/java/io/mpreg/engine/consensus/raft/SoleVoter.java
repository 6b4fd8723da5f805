package io.mpreg.engine.consensus.raft;

import io.microraft.MembershipChangeMode;
import io.microraft.RaftEndpoint;
import io.mpreg.engine.consensus.log.ReplicaLog;
import io.mpreg.engine.consensus.spi.MachineImage;
import io.mpreg.engine.consensus.spi.Placement;
import io.mpreg.engine.consensus.spi.ReplicaDisk;
import io.mpreg.engine.consensus.spi.ReplicaId;
import io.mpreg.engine.consensus.spi.ReplicaIdentity;
import io.mpreg.wire.bin.BinaryWriter;
import java.util.List;

/** Logs whose group has one voter, their own replica, which can therefore lead at once. */
public final class SoleVoter {
    private SoleVoter() {}

    /**
     * Stores the only replica of a new group, whose machine begins with an image at a log index.
     */
    public static ReplicaLog found(
            ReplicaDisk disk, String group, ReplicaId self, long index, MachineImage image) {
        List<RaftEndpoint> voters = List.of(new RaftMember(self));
        return ReplicaLog.create(
                disk,
                new ReplicaIdentity(group, self, 0, List.of(self)),
                index,
                RaftCodec.members(1, RaftCodec.view(0, voters, voters)),
                BinaryWriter.record(
                        out -> {
                            image.write(out);
                            Placement.NONE.write(out);
                        }));
    }

    /**
     * Makes a stopped replica the only one of a new group, with all that its log holds. The former
     * group knows it no more.
     */
    static void secede(ReplicaLog log, String group) {
        RaftEndpoint self = new RaftMember(log.identity().self());
        int term = log.vote().term() + 1;
        long index = log.lastIndex() + 1;
        log.rename(group, index + 1);
        log.saveVote(new ReplicaLog.Vote(term, List.of(), log.vote().clockOffset()));
        log.append(
                index,
                term,
                RaftCodec.handle(
                        List.of(self),
                        List.of(self),
                        MembershipChangeMode.ADD_OR_PROMOTE_TO_FOLLOWER,
                        self));
        log.append(index + 1, term, RaftCodec.handle(Placement.NONE));
        log.flush();
    }
}
