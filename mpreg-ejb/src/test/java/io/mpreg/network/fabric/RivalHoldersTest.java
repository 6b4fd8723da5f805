package io.mpreg.network.fabric;

import static io.mpreg.network.fabric.FabricNodes.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.spi.ClusterSettings;
import io.mpreg.engine.cluster.spi.VoteParticipant;
import io.mpreg.engine.cluster.spi.VoteStatus;
import io.mpreg.engine.cluster.spi.VoteStatus.Condition;
import io.mpreg.engine.cluster.spi.VoteTable;
import io.mpreg.engine.consensus.JournalDisk;
import io.mpreg.engine.memory.MemoryBudget;
import io.mpreg.engine.system.NodeServices;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.witness.CastingVote;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The casting vote on real sockets, threads and files. */
@Tag("slow")
class RivalHoldersTest {
    private static final long SEAT = 7;

    private final FabricNodes nodes = new FabricNodes();
    private final Map<String, VoteTable.Row> primary = new ConcurrentHashMap<>();
    private final List<Voter> voters = new ArrayList<>();
    @TempDir Path data;

    private final class Voter implements VoteTable, VoteParticipant {
        final FabricNodes.Node node;
        final Cluster cluster;
        final CastingVote vote;
        volatile Map<String, Row> rows = primary;
        volatile boolean cut;

        Voter(FabricNodes.Node node, Platform platform) {
            this.node = node;
            cluster =
                    new Cluster(
                            ClusterSettings.defaults(),
                            "1.0",
                            node.fabric.group(),
                            platform,
                            new MemoryBudget(64 << 20, Runnable::run));
            JournalDisk disk =
                    new JournalDisk(
                            data.resolve(node.self().node()),
                            NodeServices.REGISTRY_JOURNAL,
                            platform);
            vote = new CastingVote(cluster, "lab", platform, disk, Optional.of(this));
            cluster.witness(vote);
            vote.seat(SEAT);
            vote.join("group", this);
            cluster.start();
        }

        void expect(String of, Condition condition) {
            eventually(
                    () ->
                            assertThat(vote.status().of(of).map(VoteStatus.Node::condition))
                                    .contains(condition));
        }

        @Override
        public CompletableFuture<Row> raise(String id, long turn, long holder) {
            return CompletableFuture.supplyAsync(
                    () ->
                            rows.merge(
                                    id,
                                    new Row(turn, holder),
                                    (old, next) -> old.turn() < turn ? next : old));
        }

        @Override
        public CompletableFuture<Void> delete(String id) {
            return CompletableFuture.runAsync(() -> rows.remove(id));
        }

        @Override
        public long seat() {
            return SEAT;
        }

        @Override
        public boolean lacksMajority() {
            return cut;
        }

        @Override
        public boolean hasVoter(String other) {
            return true;
        }

        @Override
        public CompletableFuture<List<Mark>> marks() {
            return CompletableFuture.completedFuture(List.of());
        }

        @Override
        public CompletableFuture<Boolean> hasReached(List<Mark> marks) {
            return CompletableFuture.completedFuture(true);
        }
    }

    private Voter start(String id, String... settings) throws IOException {
        Files.createDirectory(data.resolve(id));
        nodes.engine = (node, platform) -> voters.add(new Voter(node, platform));
        nodes.start(id, settings);
        return voters.get(voters.size() - 1);
    }

    @AfterEach
    void stop() throws IOException {
        voters.forEach(voter -> voter.vote.close());
        nodes.close();
    }

    @Test
    void twoHoldersGetNoLinkAndBothReportWhichOneIsOverruled() throws IOException {
        Voter a = start("a");
        Voter b = start("b", a.node.asSeed());
        a.expect("a", Condition.READY);
        b.expect("b", Condition.READY);
        voters.forEach(voter -> voter.node.endpoint.serve(null));
        voters.forEach(voter -> voter.node.endpoint.dropConnections());
        eventually(() -> assertThat(voters).allMatch(voter -> voter.cluster.members().size() == 1));
        b.rows = new ConcurrentHashMap<>(primary);
        voters.forEach(voter -> voter.cut = true);
        eventually(() -> assertThat(voters).allMatch(voter -> voter.vote.casts()));

        voters.forEach(voter -> voter.node.endpoint.serve(voter.node.fabric));

        a.expect("b", Condition.SPLIT);
        b.expect("a", Condition.SPLIT);
        nodes.awaitWarning("both sides serve");
        b.rows = primary;
        b.expect("b", Condition.OVERRULED);
        a.expect("b", Condition.OVERRULED);
        a.expect("a", Condition.CASTING);
        assertThat(voters).allMatch(voter -> voter.cluster.members().size() == 1);
    }
}
