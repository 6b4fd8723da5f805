package io.mpreg.engine.rpc.collect;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Guarantee;
import io.mpreg.api.topic.Publication;
import io.mpreg.engine.cluster.SeedRun;
import io.mpreg.engine.registry.RegistrySteps;
import io.mpreg.engine.rpc.spi.AwaitedTopics;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Waits are added and their events published while nodes are stopped, killed and cut off. Every
 * confirmed event of a confirmed wait has its effect, in the store of node a and in the replicated
 * one.
 */
@Tag("slow")
class CollectionSimulationTest {

    private static final List<String> IDS = List.of("a", "b", "c");
    private static final int STEPS = 8;

    @Test
    void noConfirmedEventIsMissed() {
        Map<String, Long> totals =
                SeedRun.all(
                        "awaited events",
                        4,
                        (seed, report) -> {
                            try (RegistrySteps lab = new RegistrySteps(seed).form("a", "b", "c")) {
                                new History(lab, new Random(seed)).run(report);
                            }
                        });

        assertThat(totals.get("confirmed")).isPositive();
    }

    private static final class History {
        private final RegistrySteps lab;
        private final Random random;
        private final List<String> story = new ArrayList<>();
        private final List<Store> stores = List.of(new Store(false), new Store(true));
        private int topics;

        History(RegistrySteps lab, Random random) {
            this.lab = lab;
            this.random = random;
        }

        void run(SeedRun report) {
            stores.forEach(Store::review);
            lab.await(stores.get(1).add());
            for (int step = 0; step < STEPS; step++) {
                burst();
                fault();
                burst();
                lab.pass(random.nextInt(random.nextBoolean() ? 4_000 : 50));
                stores.forEach(Store::review);
            }
            IDS.stream().filter(id -> !lab.running().contains(id)).forEach(lab::launch);
            lab.heal();
            for (Store store : stores) {
                store.review();
                lab.await(store.period.caughtUp());
                lab.pass(10);
                assertThat(store.confirmed)
                        .as("missed after %s", story)
                        .filteredOn(store.open::contains)
                        .map(Wait::pattern)
                        .isEmpty();
                report.count("confirmed", store.confirmed.size());
            }
        }

        private void burst() {
            for (int i = 0; i < 12; i++) {
                Store store = stores.get(random.nextInt(2));
                if (store.period != null) {
                    var unused = store.add();
                }
                lab.pass(random.nextInt(3));
                store.publish();
            }
        }

        private String anyRunning() {
            return List.copyOf(lab.running()).get(random.nextInt(lab.running().size()));
        }

        private void fault() {
            String id = anyRunning();
            if (lab.running().size() < IDS.size()) {
                story.add("start");
                IDS.stream().filter(one -> !lab.running().contains(one)).forEach(lab::launch);
                return;
            }
            lab.network().heal();
            String fault = List.of("kill", "stop", "cut").get(random.nextInt(3));
            story.add(fault + " " + id);
            stores.stream()
                    .filter(
                            store ->
                                    store.keeper.equals(id)
                                            && (store.replicated || !fault.equals("cut")))
                    .forEach(Store::end);
            switch (fault) {
                case "kill" -> lab.cutPower(id);
                case "stop" -> lab.leave(id);
                default -> lab.network().isolate(id);
            }
        }

        /** The requests of one store, whose writes take some milliseconds. */
        private final class Store {
            final boolean replicated;
            final Set<Wait> open = new LinkedHashSet<>();
            final List<Wait> unpublished = new ArrayList<>();
            final List<Wait> confirmed = new ArrayList<>();
            String keeper = "a";
            AwaitedTopics period;

            Store(boolean replicated) {
                this.replicated = replicated;
            }

            void end() {
                if (period != null) {
                    period.close();
                    period = null;
                }
            }

            void review() {
                if (period == null && (replicated || lab.running().contains(keeper))) {
                    keeper = replicated ? anyRunning() : keeper;
                    period = Wait.open(lab, keeper, replicated, List.copyOf(open));
                }
            }

            CompletableFuture<?> add() {
                Wait wait = Wait.at(lab, keeper, "t." + ++topics);
                wait.effect = () -> write(wait);
                open.add(wait);
                return period.add(wait).thenRun(() -> unpublished.add(wait));
            }

            private CompletableFuture<Boolean> write(Wait wait) {
                AwaitedTopics of = period;
                CompletableFuture<Boolean> written = new CompletableFuture<>();
                of.remove(wait);
                lab.platform(keeper)
                        .timers()
                        .schedule(
                                Duration.ofMillis(3),
                                () -> {
                                    if (of.equals(period)) {
                                        written.complete(open.remove(wait));
                                    }
                                });
                return written;
            }

            void publish() {
                if (!unpublished.isEmpty() && random.nextInt(3) > 0) {
                    Wait wait = unpublished.remove(random.nextInt(unpublished.size()));
                    lab.application(anyRunning())
                            .topics()
                            .publishAsync(
                                    Publication.on(wait.pattern())
                                            .payload(1)
                                            .guarantee(Guarantee.AT_LEAST_ONCE))
                            .thenRun(() -> confirmed.add(wait));
                }
            }
        }
    }
}
