package io.mpreg.engine.cache.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.MpregTimeoutException;
import io.mpreg.api.MpregUnavailableException;
import io.mpreg.api.cache.AtomicOperation;
import io.mpreg.api.cache.AtomicResult;
import io.mpreg.api.cache.CacheClient;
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
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/**
 * Compare-and-set among whole nodes is linearizable, mostly in a default region, while one node at
 * a time is cut off, paused, crashes or restarts.
 */
class CompareAndSetSimulationTest {
    private static final List<String> NODES = List.of("a", "b", "c");

    @Test
    void everyHistoryIsLinearizable() {
        SeedRun.all(
                "compare-and-set",
                20,
                (seed, report) -> {
                    try (SimulatedNodes nodes =
                            new SimulatedNodes(seed, Path.of("unused")).inMemory()) {
                        new Run(nodes, seed, report).play();
                    }
                });
    }

    private static final class Run {
        private final SimulatedNodes nodes;
        private final SimulatedNetwork network;

        /** The clients of the nodes that run. */
        private final Map<String, CacheClient> caches = new HashMap<>();

        private final SplittableRandom random;
        private final SeedRun report;
        private final History<Register.CompareAndSet, Long> history = new History<>();
        private long latest;
        private long values;

        Run(SimulatedNodes nodes, long seed, SeedRun report) {
            this.nodes = nodes;
            this.network = nodes.network();
            this.random = new SplittableRandom(seed);
            this.report = report;
        }

        void play() {
            NODES.forEach(this::start);
            nodes.settle();
            if (random.nextInt(4) == 0) {
                caches.get("a").configure(RegionSpec.defaults().mode(RegionSpec.Mode.REPLICATED));
            }
            caches.get("a").atomic("k", AtomicOperation.PUT_IF_ABSENT, null, 0L);
            for (int round = 0; round < 5; round++) {
                String victim = NODES.get(random.nextInt(3));
                int lasts = random.nextInt(100, 8000);
                around(0, () -> fault(victim, lasts));
                // A blocked caller advances the time, so these operations overlap.
                for (int moment : List.of(0, 0, lasts / 2, lasts, lasts + 1000)) {
                    NODES.forEach(node -> around(moment, () -> operate(node)));
                }
                network.advance(Duration.ofMillis(lasts + 6000L));
                nodes.settle();
                assertThat(NODES).allMatch(this::operate);
                assertThat(NODES)
                        .allMatch(
                                node ->
                                        caches.get(node)
                                                .get("k", Long.class)
                                                .equals(Optional.of(latest)));
            }
            Linearizability.Verdict verdict = Linearizability.check(new Register(), history);
            assertThat(verdict.explanation()).isEmpty();
            report.count("operations", verdict.operations());
            report.count("indefinite", verdict.indefinite());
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
            switch (random.nextInt(6)) {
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

        /** Returns whether the operation had a result. */
        private boolean operate(String node) {
            CacheClient cache = caches.get(node);
            if (cache == null) {
                return false;
            }
            var input = new Register.CompareAndSet(random.nextInt(4) == 0 ? -1 : latest, ++values);
            var call = history.invoke(input);
            try {
                AtomicResult result =
                        cache.atomic(
                                "k",
                                AtomicOperation.COMPARE_AND_SET,
                                input.expected(),
                                input.value());
                call.returned(result.oldValue().as(Long.class));
                latest = result.newValue().as(Long.class);
                report.count("written", result.success() ? 1 : 0);
                return true;
            } catch (MpregUnavailableException refused) {
                call.refused();
                report.count("refused", 1);
                return false;
            } catch (MpregTimeoutException unknown) {
                return false;
            }
        }
    }
}
