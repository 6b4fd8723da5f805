package io.mpreg.engine.consensus;

import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.consensus.raft.RaftReplica;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;

/**
 * Continues a group that has lost its majority from its best surviving replica. The group gets a
 * new id, so that the lost replicas form a group of their own if they return, and overwrite
 * nothing.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class GroupRecovery {
    private final ConsensusGroups groups;
    private final HostedReplicas replicas;
    private final LongSupplier tokens;

    GroupRecovery(ConsensusGroups groups, HostedReplicas replicas, LongSupplier tokens) {
        this.groups = groups;
        this.replicas = replicas;
        this.tokens = tokens;
    }

    /**
     * Returns the member whose replica has the latest log; empty if no member has one. It blocks.
     */
    public Optional<Member> best(String group) {
        Map<Member, RaftReplica.LogEnd> ends = new LinkedHashMap<>();
        for (Member holder : groups.directory().holders(group)) {
            BinaryReader in =
                    BinaryReader.record(
                            groups.await(
                                    groups.ask(
                                            holder,
                                            FrameType.REPLICA_SURVEY,
                                            BinaryWriter.record(out -> out.text(group)))));
            ends.put(holder, new RaftReplica.LogEnd((int) in.number(), in.number()));
        }
        return ends.entrySet().stream()
                .max(Map.Entry.comparingByValue(RaftReplica.LogEnd.ORDER))
                .map(Map.Entry::getKey);
    }

    /**
     * Makes a member's replica the first of a new group, and returns that group's id. It blocks.
     */
    public String continueAt(Member survivor, String group) {
        String successor =
                ConsensusGroups.groupId(
                        group.substring(0, group.lastIndexOf('-') + 1), tokens.getAsLong());
        groups.await(
                groups.ask(
                        survivor,
                        FrameType.REPLICA_SECEDE,
                        BinaryWriter.record(out -> out.text(group).text(successor))));
        return successor;
    }

    CompletableFuture<byte[]> survey(byte[] request) {
        return replicas.of(BinaryReader.record(request).text())
                .map(RaftReplica::end)
                .orElseGet(() -> CompletableFuture.completedFuture(new RaftReplica.LogEnd(0, 0)))
                .thenApply(
                        end ->
                                BinaryWriter.record(
                                        out -> out.number(end.term()).number(end.index())));
    }

    CompletableFuture<byte[]> secede(byte[] request) {
        BinaryReader in = BinaryReader.record(request);
        return replicas.secede(in.text(), in.text()).thenApply(done -> new byte[0]);
    }
}
