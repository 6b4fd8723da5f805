package io.mpreg.engine.cache.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.MpregTimeoutException;
import io.mpreg.api.MpregUnavailableException;
import io.mpreg.api.cache.AtomicOperation;
import io.mpreg.api.cache.AtomicResult;
import io.mpreg.engine.cache.spi.CacheSettings;
import io.mpreg.engine.cluster.SeedRun;
import io.mpreg.history.History;
import io.mpreg.history.Linearizability;
import io.mpreg.history.Register;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/**
 * Compare-and-set in a shared region is linearizable while one node at a time is cut off, paused or
 * restarted.
 */
class CompareAndSetSimulationTest {
    private static final List<String> NODES = List.of("a", "b", "c");

    @Test
    void everyHistoryIsLinearizable() {
        SeedRun.all("compare-and-set", 30, (seed, report) -> new Run(seed, report).play());
    }

    private static final class Run {
        private final SimulatedCaches caches;
        private final SplittableRandom random;
        private final SeedRun report;
        private final History<Register.CompareAndSet, Long> history = new History<>();
        private long latest;
        private long values;

        Run(long seed, SeedRun report) {
            this.caches = new SimulatedCaches(seed, CacheSettings.defaults());
            this.random = new SplittableRandom(seed);
            this.report = report;
        }

        void play() {
            if (random.nextBoolean()) {
                caches.replicate();
            }
            caches.on("a").atomic("k", AtomicOperation.PUT_IF_ABSENT, null, 0L);
            for (int round = 0; round < 5; round++) {
                String victim = NODES.get(random.nextInt(3));
                int lasts = random.nextInt(100, 8000);
                around(0, () -> fault(victim, lasts));
                // A blocked caller advances the time, so these operations overlap.
                for (int moment : List.of(0, 0, lasts / 2, lasts, lasts + 1000)) {
                    NODES.forEach(node -> around(moment, () -> operate(node)));
                }
                caches.pass(lasts + 6000L);
                assertThat(NODES).allMatch(this::operate);
                assertThat(NODES)
                        .allMatch(
                                node ->
                                        caches.on(node)
                                                .get("k", Long.class)
                                                .equals(Optional.of(latest)));
            }
            Linearizability.Verdict verdict = Linearizability.check(new Register(), history);
            assertThat(verdict.explanation()).isEmpty();
            report.count("operations", verdict.operations());
            report.count("indefinite", verdict.indefinite());
        }

        private void around(int millis, Runnable task) {
            caches.network
                    .time()
                    .schedule(
                            Duration.ofMillis(millis).plusNanos(random.nextInt(10_000_000)), task);
        }

        private void fault(String victim, int lasts) {
            switch (random.nextInt(4)) {
                case 0 -> caches.network.isolate(victim);
                case 1 -> caches.network.cutOneWay(victim, victim.equals("a") ? "b" : "a");
                case 2 -> {
                    caches.network.pause(victim);
                    around(lasts, () -> caches.network.resume(victim));
                }
                default -> {
                    caches.kill(victim);
                    around(lasts, () -> caches.start(victim));
                }
            }
            around(lasts, caches.network::heal);
        }

        /** Returns whether the operation had a result. */
        private boolean operate(String node) {
            if (caches.engine(node) == null) {
                return false;
            }
            var input = new Register.CompareAndSet(random.nextInt(4) == 0 ? -1 : latest, ++values);
            var call = history.invoke(input);
            try {
                AtomicResult result =
                        caches.on(node)
                                .atomic(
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
