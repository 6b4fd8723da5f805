package io.mpreg.engine.lock;

import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.Questions;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.memory.MemoryAccount;
import io.mpreg.engine.time.Platform;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;

/**
 * The services that the parts of locks and counters share.
 *
 * @param self this run of this node
 * @param expired the number of leases that this node has ended by their time
 */
record LockContext(
        LockSettings settings,
        Platform platform,
        MemoryAccount memory,
        Optional<Cluster> cluster,
        Questions questions,
        Member self,
        LongAdder expired) {

    private Optional<Member> present(String node) {
        return node.equals(self.node())
                ? Optional.of(self)
                : cluster.flatMap(members -> members.member(node));
    }

    boolean isMember(Member member) {
        return present(member.node()).equals(Optional.of(member));
    }

    /**
     * Returns whether another run of a node is here, which proves that its connections have ended.
     */
    boolean hasRestarted(Member member) {
        return present(member.node()).filter(now -> !now.equals(member)).isPresent();
    }
}
