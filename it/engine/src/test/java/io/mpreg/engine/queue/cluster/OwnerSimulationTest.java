package io.mpreg.engine.queue.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.engine.cluster.SeedRun;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A sender and a consumer on each of three nodes, through random faults. */
@Tag("slow")
class OwnerSimulationTest {
    private static final int SEEDS = 8;

    private enum Fault {
        RESTART,
        KILL,
        CUT,
        PAUSE
    }

    @Test
    void aRollingRestartFailsNoSendAndKeepsTheOrder() {
        SeedRun.all(
                "rolling restart of queue owners",
                SEEDS,
                (seed, report) -> {
                    try (Load load = new Load(seed, seed % 2 == 0 ? 1 : 3, false)) {
                        OwnerSteps.IDS.forEach(id -> load.inject(Fault.RESTART, id));
                        load.finish(report);
                        assertThat(load.failed).isEmpty();
                        load.assertOnceAndInOrder();
                    }
                });
    }

    @Test
    void aReplicatedQueueTakesEachSendOnceAndInOrder() {
        SeedRun.all(
                "clients of replicated queues",
                SEEDS,
                (seed, report) -> {
                    try (Load load = new Load(seed, 3, false)) {
                        load.injectRandomFaults();
                        load.finish(report);
                        load.assertOnceAndInOrder();
                    }
                });
    }

    @Test
    void noConfirmedMessageIsLostInMovesAndMerges() {
        SeedRun.all(
                "queue owners",
                2 * SEEDS,
                (seed, report) -> {
                    try (Load load = new Load(seed, 1, seed % 2 == 0)) {
                        // A queue that both sides of a cut create, and a kill at about the time of
                        // its merge.
                        load.lab.network().isolate("c");
                        load.lab.pass(5_000);
                        load.lab.send("a", "twice", 0, 20);
                        load.lab.send("c", "twice", 20, 40);
                        load.lab.network().heal();
                        load.lab.pass(1_000 + load.random.nextInt(20));
                        load.inject(Fault.KILL, load.anyNode());
                        load.injectRandomFaults();
                        load.finish(report);
                        assertThat(load.lab.holders("twice")).hasSize(1);
                        assertThat(load.lab.waiting("b", "twice"))
                                .containsAll(OwnerSteps.numbers(0, 40));
                    }
                });
    }

    private static final class Load implements AutoCloseable {
        final OwnerSteps lab;
        final SplittableRandom random;
        final List<Throwable> failed = new ArrayList<>();
        private final Set<String> sending = new TreeSet<>();
        private final Set<Integer> confirmed = new HashSet<>();
        private final Set<Integer> acknowledged = new HashSet<>();
        private final Set<Integer> seen = new HashSet<>();
        private final Map<String, Integer> latest = new HashMap<>();
        private final List<String> violations = new ArrayList<>();
        private final Map<String, String> keys = new HashMap<>();

        /**
         * The last node that was paused or cut off. It may wake up with deliveries that others have
         * got meanwhile.
         */
        private String stale = "";

        private int sent;

        Load(long seed, int replicas, boolean park) {
            lab =
                    new OwnerSteps(
                            seed,
                            "mpreg.queue.park",
                            String.valueOf(park),
                            "mpreg.cluster.without-majority",
                            "serve");
            random = new SplittableRandom(seed);
            lab.at(anyNode()).create(QueueSpec.builder("q").replicas(replicas).build());
            OwnerSteps.IDS.forEach(this::join);
            tick();
        }

        String anyNode() {
            return OwnerSteps.IDS.get(random.nextInt(3));
        }

        private void join(String id) {
            keys.put(id, id + sent);
            sending.add(id);
            lab.at(id)
                    .consume(
                            "q",
                            Integer.class,
                            delivery -> {
                                int n = delivery.body();
                                if (acknowledged.contains(n) && !id.equals(stale)) {
                                    violations.add(n + " is back");
                                }
                                if (seen.add(n)
                                        && latest.merge(
                                                        delivery.topic().orElseThrow(),
                                                        n,
                                                        Math::max)
                                                != n) {
                                    violations.add(n + " is late");
                                }
                                delivery.ack()
                                        .thenAccept(
                                                done -> {
                                                    if (done && !acknowledged.add(n)) {
                                                        violations.add(n + " was stored twice");
                                                    }
                                                });
                            });
        }

        private void tick() {
            burst();
            lab.network().time().schedule(Duration.ofMillis(random.nextInt(400)), this::tick);
        }

        private void burst() {
            for (String id : sending) {
                int n = sent++;
                lab.at(id)
                        .sendAsync(
                                "q",
                                QueueMessage.of(n).orderingKey(keys.get(id)).topic(keys.get(id)))
                        .whenComplete(
                                (receipt, failure) -> {
                                    if (failure == null) {
                                        confirmed.add(n);
                                    } else {
                                        failed.add(failure);
                                    }
                                });
            }
        }

        void injectRandomFaults() {
            for (int i = 0; i < 4; i++) {
                inject(Fault.values()[random.nextInt(4)], anyNode());
            }
        }

        /* Each fault strikes amid sends. */
        void inject(Fault fault, String id) {
            for (int i = 0; i < 20; i++) {
                lab.network().time().schedule(Duration.ofMillis(i), this::burst);
            }
            lab.pass(random.nextInt(6));
            sending.remove(id);
            switch (fault) {
                case RESTART -> {
                    lab.node(id).prepareToLeave();
                    lab.stop(id);
                }
                case KILL -> lab.kill(id);
                case CUT -> {
                    lab.network().isolate(id);
                    sending.add(id);
                }
                case PAUSE -> lab.network().pause(id);
            }
            stale = fault == Fault.CUT || fault == Fault.PAUSE ? id : "";
            lab.pass(random.nextInt(5_000));
            switch (fault) {
                case RESTART, KILL -> {
                    lab.launch(id);
                    join(id);
                }
                case CUT -> lab.network().heal();
                case PAUSE -> {
                    lab.network().resume(id);
                    sending.add(id);
                }
            }
            lab.pass(3_000);
        }

        void finish(SeedRun report) {
            lab.pass(6_000);
            sending.clear();
            lab.pass(3_000);
            assertThat(confirmed)
                    .contains(sent - 1, sent - 2, sent - 3)
                    .filteredOn(n -> !seen.contains(n))
                    .as("lost")
                    .isEmpty();
            assertThat(lab.holders("q")).hasSize(1);
            assertThat(lab.at("a").info("q").orElseThrow().stats())
                    .matches(stats -> stats.depth() + stats.inFlight() == 0);
            report.count("confirmed", confirmed.size());
            report.count("refused", failed.size());
            report.count("repeated or late", violations.size());
        }

        void assertOnceAndInOrder() {
            assertThat(violations).isEmpty();
        }

        @Override
        public void close() {
            lab.close();
        }
    }
}
