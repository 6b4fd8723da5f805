package io.mpreg.engine.cache.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.MpregTimeoutException;
import io.mpreg.api.MpregUnavailableException;
import io.mpreg.api.cache.AtomicOperation;
import io.mpreg.api.cache.CacheClient;
import io.mpreg.api.cache.EntryChange;
import io.mpreg.api.cache.RegionSpec;
import io.mpreg.engine.cluster.SeedRun;
import io.mpreg.engine.cluster.SimulatedNetwork;
import io.mpreg.engine.node.SimulatedNodes;
import io.mpreg.history.History;
import io.mpreg.history.Linearizability;
import io.mpreg.history.Register;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Conditional writes and removals among whole nodes are linearizable, mostly in a default region,
 * while one node at a time is cut off, paused, loses messages, crashes or restarts.
 */
@Tag("slow")
class CompareAndSetSimulationTest {

    /** The register's value while the key has no entry. */
    private static final long ABSENT = 0;

    @Test
    void everyHistoryIsLinearizable() {
        simulate("compare-and-set", 20, List.of("a", "b", "c"));
    }

    @Test
    void soIsThatOfAPairWithAWitness() {
        simulate("pair, compare-and-set", 6, List.of("a", "b"));
    }

    private static void simulate(String name, int preset, List<String> ids) {
        SeedRun.all(
                name,
                preset,
                (seed, report) -> {
                    try (SimulatedNodes nodes =
                            new SimulatedNodes(seed, Path.of("unused")).inMemory()) {
                        new Run(nodes, ids, seed, report).play();
                    }
                });
    }

    private static final class Run {
        private final SimulatedNodes nodes;
        private final SimulatedNetwork network;
        private final List<String> ids;

        /** The clients of the nodes that run. */
        private final Map<String, CacheClient> caches = new HashMap<>();

        private final SplittableRandom random;
        private final SeedRun report;
        private final History<Register.CompareAndSet, Long> history = new History<>();
        private long latest;
        private long values;

        Run(SimulatedNodes nodes, List<String> ids, long seed, SeedRun report) {
            this.nodes = nodes.witness(ids.size() == 2);
            this.ids = ids;
            this.network = nodes.network();
            this.random = new SplittableRandom(seed);
            this.report = report;
        }

        void play() {
            ids.forEach(this::start);
            settle();
            if (random.nextInt(4) == 0) {
                caches.get("a").configure(RegionSpec.defaults().mode(RegionSpec.Mode.REPLICATED));
            }
            for (int round = 0; round < 5; round++) {
                String victim = anyNode();
                int lasts = random.nextInt(100, 8000);
                repeat(random.nextBoolean() ? victim : anyNode());
                around(0, () -> fault(victim, lasts));
                // A blocked caller advances the time, so these operations overlap.
                for (int moment : List.of(0, 0, lasts / 2, lasts, lasts + 1000)) {
                    ids.forEach(node -> around(moment, () -> repeat(node)));
                }
                network.advance(Duration.ofMillis(lasts + 6000L));
                settle();
                assertThat(ids).allMatch(this::operate);
                assertThat(ids)
                        .allMatch(
                                node ->
                                        caches.get(node).get("k", Long.class).orElse(ABSENT)
                                                == latest);
            }
            Linearizability.Verdict verdict = Linearizability.check(new Register(), history);
            assertThat(verdict.explanation()).isEmpty();
            report.count("operations", verdict.operations());
            report.count("indefinite", verdict.indefinite());
            report.count("takeovers", nodes.database().claims());
        }

        private String anyNode() {
            return ids.get(random.nextInt(ids.size()));
        }

        private void settle() {
            nodes.settle();
            if (ids.size() == 2) {
                nodes.awaitPair();
            }
        }

        private void around(int millis, Runnable task) {
            network.time()
                    .schedule(
                            Duration.ofMillis(millis).plusNanos(random.nextInt(10_000_000)), task);
        }

        /** Starts a node whose clock is hours off. */
        private void start(String node) {
            nodes.start(network.group(node).clockOffset(Duration.ofHours(random.nextInt(3))));
            caches.put(node, nodes.client(node).cache("r"));
        }

        private void fault(String victim, int lasts) {
            switch (random.nextInt(7)) {
                case 6 -> loseBatches(victim);
                case 0 -> network.isolate(victim);
                case 1 -> network.cutOneWay(victim, victim.equals("a") ? "b" : "a");
                case 2 -> {
                    network.pause(victim);
                    around(lasts, () -> network.resume(victim));
                }
                case 3 -> {
                    caches.remove(victim);
                    nodes.stop(victim);
                    around(lasts, () -> start(victim));
                }
                case 4 -> {
                    caches.remove(victim);
                    nodes.kill(victim);
                    network.isolate(victim);
                    start(victim);
                }
                default -> {
                    caches.remove(victim);
                    nodes.kill(victim);
                    around(lasts, () -> start(victim));
                }
            }
            around(lasts, network::heal);
        }

        /**
         * Loses some of what a node sends for a moment, so that its changes need several ballots.
         */
        private void loseBatches(String victim) {
            network.intercept(
                    (from, to, batch) ->
                            from.equals(victim) && random.nextInt(3) == 0 ? null : batch);
            around(50, () -> network.intercept((from, to, batch) -> batch));
        }

        /** Returns whether the operation had a result. */
        private boolean operate(String node) {
            CacheClient cache = caches.get(node);
            if (cache == null) {
                return false;
            }
            var input =
                    new Register.CompareAndSet(
                            random.nextInt(4) == 0 ? -1 : latest,
                            random.nextInt(5) == 0 ? ABSENT : ++values);
            var call = history.invoke(input);
            try {
                long found = compareAndSet(cache, input);
                call.returned(found);
                boolean applied = found == input.expected();
                latest = applied ? input.value() : found;
                report.count(input.value() == ABSENT ? "removed" : "written", applied ? 1 : 0);
                return true;
            } catch (MpregUnavailableException refused) {
                call.refused();
                report.count("refused", 1);
                return false;
            } catch (MpregTimeoutException unknown) {
                return false;
            }
        }

        /** Returns the value that the operation has found. */
        private long compareAndSet(CacheClient cache, Register.CompareAndSet input) {
            if (input.expected() != ABSENT && input.value() != ABSENT && random.nextBoolean()) {
                Long found =
                        cache.atomic(
                                        "k",
                                        AtomicOperation.COMPARE_AND_SET,
                                        input.expected(),
                                        input.value())
                                .oldValue()
                                .as(Long.class);
                return found == null ? ABSENT : found;
            }
            EntryChange change =
                    input.value() == ABSENT ? EntryChange.remove() : EntryChange.put(input.value());
            return cache.apply(
                            "k",
                            input.expected() == ABSENT
                                    ? change.ifAbsent()
                                    : change.ifEqual(input.expected()))
                    .found()
                    .map(value -> value.as(Long.class))
                    .orElse(ABSENT);
        }

        /** Operates several times on one node, which then holds a reserved ballot. */
        private void repeat(String node) {
            for (int left = random.nextInt(1, 5); left > 0 && operate(node); left--) {
                report.count("repeated", 1);
            }
        }
    }
}
