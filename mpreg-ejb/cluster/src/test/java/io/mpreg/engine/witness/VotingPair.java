package io.mpreg.engine.witness;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.SimulatedGroup;
import io.mpreg.engine.cluster.SimulatedNetwork;
import io.mpreg.engine.cluster.spi.ClusterSettings;
import io.mpreg.engine.cluster.spi.VoteParticipant;
import io.mpreg.engine.cluster.spi.VoteStatus;
import io.mpreg.engine.cluster.spi.VoteStatus.Condition;
import io.mpreg.engine.cluster.spi.VoteTable;
import io.mpreg.engine.consensus.spi.ReplicaDisk;
import io.mpreg.engine.memory.MemoryBudget;
import io.mpreg.engine.time.Platform;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** The votes of two members on virtual time, each with one scripted group, a disk and a table. */
final class VotingPair {
    final SimulatedNetwork network = new SimulatedNetwork(1);
    final Map<String, VoteTable.Row> rows = new HashMap<>();
    final Node a = new Node("a");
    final Node b = new Node("b");
    long seat = 7;

    final class Node implements VoteParticipant, VoteTable {
        final String id;
        final List<Runnable> hangingWrites = new ArrayList<>();

        /** Each statement so far, to be run again as if it had been delayed. */
        final List<Runnable> sent = new ArrayList<>();

        Map<Integer, byte[]> files = new HashMap<>();
        Map<String, Row> database = rows;
        CompletableFuture<Void> databaseAnswers = CompletableFuture.completedFuture(null);
        boolean keyed = true;
        boolean diskHangs;
        boolean diskFails;
        boolean hasPartner = true;
        boolean markedWhileCasting;
        long index;

        Cluster cluster;
        CastingVote vote;

        Node(String id) {
            this.id = id;
        }

        void start() {
            SimulatedGroup group = network.group(id);
            Platform platform = group.platform();
            cluster =
                    new Cluster(
                            ClusterSettings.defaults(),
                            "1.0",
                            group,
                            platform,
                            new MemoryBudget(64 << 20, Runnable::run));
            Executor writer =
                    task -> {
                        if (diskHangs) {
                            hangingWrites.add(task);
                        } else {
                            platform.workers().execute(task);
                        }
                    };
            vote =
                    new CastingVote(
                            cluster,
                            "shop",
                            new Platform(platform.clock(), platform.timers(), writer, Thread::new),
                            disk(),
                            keyed ? Optional.of(this) : Optional.empty());
            cluster.witness(vote);
            vote.load();
            vote.join("group", this);
            vote.seat(seat);
            cluster.start();
        }

        ReplicaDisk disk() {
            return (ReplicaDisk)
                    Proxy.newProxyInstance(
                            getClass().getClassLoader(),
                            new Class<?>[] {ReplicaDisk.class},
                            (proxy, turn, arguments) -> {
                                if (arguments.length == 1) {
                                    return files.getOrDefault((Integer) arguments[0], new byte[0]);
                                }
                                if (diskFails) {
                                    throw MpregException.of(
                                            ErrorCode.STORAGE, "the disk has failed");
                                }
                                return files.put(
                                        (Integer) arguments[0], ((byte[]) arguments[1]).clone());
                            });
        }

        void kill() {
            network.kill(id);
        }

        void loseDatabase() {
            databaseAnswers =
                    CompletableFuture.failedFuture(
                            MpregException.of(ErrorCode.UNAVAILABLE, "no route"));
        }

        void findDatabase() {
            databaseAnswers = CompletableFuture.completedFuture(null);
        }

        VoteStatus.Node sees(Node other) {
            return vote.status().of(other.id).orElseThrow();
        }

        Condition condition() {
            return sees(this).condition();
        }

        boolean isAlone() {
            return cluster.members().size() == 1;
        }

        @Override
        public CompletableFuture<Row> raise(String row, long turn, long holder) {
            Runnable write =
                    () -> {
                        if (database.getOrDefault(row, Row.NONE).turn() < turn) {
                            database.put(row, new Row(turn, holder));
                        }
                    };
            sent.add(write);
            return databaseAnswers
                    .thenRun(write)
                    .thenApply(any -> database.getOrDefault(row, Row.NONE));
        }

        @Override
        public CompletableFuture<Void> delete(String row) {
            return databaseAnswers.thenRun(() -> database.remove(row));
        }

        @Override
        public long seat() {
            return seat;
        }

        @Override
        public boolean lacksMajority() {
            return isAlone();
        }

        @Override
        public boolean hasVoter(String node) {
            return hasPartner;
        }

        @Override
        public CompletableFuture<List<Mark>> marks() {
            markedWhileCasting |= vote.casts();
            return CompletableFuture.completedFuture(List.of(new Mark("", 1, index)));
        }

        @Override
        public CompletableFuture<Boolean> hasReached(List<Mark> marks) {
            return CompletableFuture.completedFuture(index >= marks.get(0).index());
        }
    }

    void start() {
        a.start();
        b.start();
        settle();
    }

    void settle() {
        advance(10_000);
    }

    void advance(long millis) {
        network.advance(Duration.ofMillis(millis));
    }

    void replaceSeat() {
        seat++;
        a.vote.seat(seat);
        b.vote.seat(seat);
    }
}
