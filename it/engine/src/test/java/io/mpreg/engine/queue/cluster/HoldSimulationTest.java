package io.mpreg.engine.queue.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Ulid;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.transaction.Acknowledgement;
import io.mpreg.engine.cluster.SeedRun;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.queue.spi.HoldId;
import io.mpreg.engine.queue.spi.client.HoldOutcome;
import io.mpreg.engine.queue.spi.client.HoldPart;
import io.mpreg.engine.queue.spi.client.QueueHolds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A consumer and a coordinator on each of three nodes, through restarts, kills, cuts and pauses,
 * which move the queue, give it new homes and merge it, or change its leader.
 */
@Tag("slow")
class HoldSimulationTest {
    private static final int SEEDS = 4;
    private static final int FAULTS = 4;
    private static final int PER_FAULT = 20;
    private static final Caller CALLER = Caller.local("test");

    private enum Fault {
        RESTART,
        KILL,
        CUT,
        PAUSE
    }

    @Test
    void eachMessageOfAQueueWithOneOwnerIsCommittedOnce() {
        SeedRun.all("holds at owners", SEEDS, (seed, report) -> run(seed, 1, report));
    }

    @Test
    void eachMessageOfAReplicatedQueueIsCommittedOnce() {
        SeedRun.all("holds in replicas", SEEDS, (seed, report) -> run(seed, 3, report));
    }

    @Test
    void eachMessageIsCommittedOnceWhileTheReplicasChange() {
        SeedRun.all(
                "holds in changes of replicas",
                SEEDS,
                (seed, report) -> {
                    try (OwnerSteps lab = new OwnerSteps(seed, "mpreg.queue.replace-after", "0s")) {
                        Load load = new Load(lab, new SplittableRandom(seed), 1, report);
                        load.changeReplicas(3);
                        load.changeReplicas(1);
                        load.finish();
                    }
                });
    }

    private static void run(long seed, int replicas, SeedRun report) {
        try (OwnerSteps lab =
                new OwnerSteps(seed, "mpreg.queue.replace-after", replicas == 1 ? "2s" : "0s")) {
            Load load = new Load(lab, new SplittableRandom(seed), replicas, report);
            for (int i = 0; i < FAULTS; i++) {
                load.strike();
            }
            load.finish();
        }
    }

    /** A transaction of one delivery. Its coordinator has stored the part and the outcome. */
    private static final class Note {
        HoldId id;
        Delivery<Integer> delivery;
        HoldPart part;
        HoldOutcome outcome;
        CompletableFuture<Void> request;
    }

    private static final class Load {
        private final OwnerSteps lab;
        private final SplittableRandom random;
        private final SeedRun report;
        private final Set<String> working = new TreeSet<>();
        private final List<Note> notes = new ArrayList<>();
        private final List<Integer> committed = new ArrayList<>();
        private final Set<Integer> seen = new TreeSet<>();
        private final List<Integer> unmarked = new ArrayList<>();
        private int sent;

        Load(OwnerSteps lab, SplittableRandom random, int replicas, SeedRun report) {
            this.lab = lab;
            this.random = random;
            this.report = report;
            lab.at("a")
                    .create(
                            QueueSpec.builder("q")
                                    .replicas(replicas)
                                    .maxRetries(1_000)
                                    .ackTimeout(Duration.ofSeconds(4))
                                    .build());
            OwnerSteps.IDS.forEach(this::join);
            tick();
        }

        private String anyNode() {
            return OwnerSteps.IDS.get(random.nextInt(3));
        }

        private void join(String node) {
            working.add(node);
            lab.at(node)
                    .<Integer>consume(
                            ConsumerSpec.of("q").prefetch(2), Integer.class, this::received);
        }

        private void received(Delivery<Integer> delivery) {
            if (!seen.add(delivery.body()) && !delivery.redelivered()) {
                unmarked.add(delivery.body());
            }
            Note note = new Note();
            note.id = new HoldId(new Ulid(1, random.nextLong()), anyNode());
            note.delivery = delivery;
            notes.add(note);
        }

        private void tick() {
            for (Note note : List.copyOf(notes)) {
                if (working.contains(note.id.node()) && random.nextInt(3) == 0) {
                    advance(note, lab.node(note.id.node()).queues().holds());
                }
            }
            lab.network().time().schedule(Duration.ofMillis(random.nextInt(60)), this::tick);
        }

        private void advance(Note note, QueueHolds holds) {
            boolean succeeded =
                    note.request != null
                            && note.request.isDone()
                            && !note.request.isCompletedExceptionally();
            if (note.part == null) {
                note.part = holds.locate(List.of(Acknowledgement.of(note.delivery))).get(0);
                note.request = holds.hold(CALLER, note.id, note.part);
            } else if (note.outcome == null) {
                decide(note, succeeded);
            } else if (succeeded) {
                notes.remove(note);
            } else if (note.request == null || note.request.isDone()) {
                note.request = holds.settle(CALLER, note.id, note.part, note.outcome);
            }
        }

        /* A rollback does not wait for the answer of its hold. */
        private void decide(Note note, boolean held) {
            boolean commits = held && random.nextInt(5) > 0;
            if (commits || held || note.request == null || random.nextInt(4) == 0) {
                note.outcome = commits ? HoldOutcome.COMMIT : HoldOutcome.ROLLBACK;
                note.request = null;
                report.count(commits ? "commits" : "rollbacks", 1);
            }
            if (commits) {
                committed.add(note.delivery.body());
            }
        }

        void changeReplicas(int replicas) {
            lab.send(anyNode(), "q", sent, sent + PER_FAULT);
            sent += PER_FAULT;
            lab.pass(random.nextInt(200));
            assertThat(
                            lab.at(anyNode())
                                    .configure(QueueSpec.builder("q").replicas(replicas).build())
                                    .replicas())
                    .isEqualTo(replicas);
        }

        void strike() {
            String owner = lab.owner("a", "q");
            String node = random.nextInt(4) > 0 ? owner : anyNode();
            lab.send(owner, "q", sent, sent + PER_FAULT);
            sent += PER_FAULT;
            lab.pass(random.nextInt(400));
            Fault fault = Fault.values()[random.nextInt(Fault.values().length)];
            begin(fault, node);
            lab.pass(random.nextInt(8_000));
            end(fault, node);
            lab.pass(4_000);
            report.count("new owners", lab.owner("a", "q").equals(owner) ? 0 : 1);
        }

        private void begin(Fault fault, String node) {
            switch (fault) {
                case RESTART -> {
                    lab.node(node).prepareToLeave();
                    working.remove(node);
                    lab.stop(node);
                }
                case KILL -> {
                    working.remove(node);
                    lab.kill(node);
                }
                case CUT -> lab.network().isolate(node);
                case PAUSE -> {
                    working.remove(node);
                    lab.network().pause(node);
                }
            }
        }

        private void end(Fault fault, String node) {
            switch (fault) {
                case RESTART, KILL -> {
                    notes.stream()
                            .filter(
                                    note ->
                                            note.id.node().equals(node)
                                                    && note.request != null
                                                    && !note.request.isDone())
                            .forEach(note -> note.request = null);
                    lab.launch(node);
                    join(node);
                }
                case CUT -> lab.network().heal();
                case PAUSE -> {
                    lab.network().resume(node);
                    working.add(node);
                }
            }
        }

        void finish() {
            for (int i = 0; i < 60 && (committed.size() < sent || !notes.isEmpty()); i++) {
                lab.pass(1_000);
            }
            lab.pass(1_000);
            assertThat(committed).containsExactlyInAnyOrderElementsOf(OwnerSteps.numbers(0, sent));
            assertThat(notes).isEmpty();
            assertThat(unmarked).as("delivered again without a mark").isEmpty();
            for (String node : OwnerSteps.IDS) {
                assertThat(lab.node(node).queues().holds().list("q")).isEmpty();
            }
            assertThat(lab.at("a").info("q").orElseThrow().stats())
                    .matches(stats -> stats.depth() + stats.inFlight() == 0);
        }
    }
}
