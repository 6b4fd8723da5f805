package io.mpreg.engine.pubsub.names;

import static io.mpreg.engine.pubsub.names.NameSteps.NAME;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.MpregUnavailableException;
import io.mpreg.api.topic.Subscription;
import io.mpreg.engine.cluster.SeedRun;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Every node publishes while nodes are stopped, killed and cut off, and subscribers come and go. No
 * name may lose a confirmed message, and a replicated one keeps each publisher's order.
 */
@Tag("slow")
class NameSimulationTest {

    private static final List<String> NAMES = List.of("safe", "plain");
    private static final int STEPS = 10;

    @Test
    void noConfirmedMessageIsLostAndAReplicatedNameKeepsTheOrder() {
        Map<String, Long> totals =
                SeedRun.all(
                        "names",
                        8,
                        (seed, report) -> {
                            try (NameSteps lab =
                                    new NameSteps(
                                            seed,
                                            "mpreg.queue.replicas",
                                            "mpreg.durable.*.safe=3")) {
                                new History(lab, new SplittableRandom(seed)).run(report);
                            }
                        });

        assertThat(totals.get("confirmed")).isPositive();
    }

    private static final class History {
        private static final List<String> IDS = List.of("a", "b", "c");

        private final NameSteps lab;
        private final SplittableRandom random;
        private final List<String> story = new ArrayList<>();

        /** The publisher of each number. */
        private final List<String> publishers = new ArrayList<>();

        private final Set<Integer> confirmed = new HashSet<>();
        private final Map<String, List<CompletableFuture<?>>> receipts = new HashMap<>();

        /** The numbers of each name, in the order of their first deliveries. */
        private final Map<String, Set<Integer>> heard = new HashMap<>();

        private final Map<String, Subscription> subscriptions = new HashMap<>();

        History(NameSteps lab, SplittableRandom random) {
            this.lab = lab;
            this.random = random;
        }

        void run(SeedRun report) {
            lab.form(IDS.toArray(String[]::new));
            NAMES.forEach(name -> subscribe(anyOf(IDS), name, 3));
            for (int step = 0; step < STEPS; step++) {
                burst();
                fault();
                burst();
                lab.pass(random.nextInt(random.nextBoolean() ? 4_000 : 50));
                changeSubscriber();
            }
            lab.network().heal();
            IDS.stream().filter(id -> !lab.running().contains(id)).forEach(lab::launch);
            lab.pass(8_000);
            IDS.forEach(this::awaitReceipts);
            NAMES.forEach(name -> subscribe(anyOf(IDS), name, Integer.MAX_VALUE));
            for (int i = 0;
                    i < 20 && !heard.values().stream().allMatch(got -> got.containsAll(confirmed));
                    i++) {
                lab.pass(1_000);
            }
            check();
            report.count("confirmed", confirmed.size());
            report.count("unconfirmed", publishers.size() - confirmed.size());
        }

        private void check() {
            for (String name : NAMES) {
                assertThat(confirmed)
                        .filteredOn(n -> !heard.get(name).contains(n))
                        .as("lost by %s after %s", name, story)
                        .isEmpty();
            }
            for (String id : IDS) {
                assertThat(heard.get("safe"))
                        .filteredOn(n -> confirmed.contains(n) && publishers.get(n).equals(id))
                        .map(n -> n)
                        .as("the order of %s after %s", id, story)
                        .isSorted();
            }
        }

        private String anyOf(Collection<String> all) {
            return List.copyOf(all).get(random.nextInt(all.size()));
        }

        private void burst() {
            for (int i = 0; i < 9; i++) {
                String id = anyOf(lab.running());
                int number = publishers.size();
                publishers.add(id);
                receipts.computeIfAbsent(id, key -> new ArrayList<>())
                        .add(
                                lab.begin(id, number)
                                        .handle(
                                                (receipt, failure) ->
                                                        failure == null && confirmed.add(number))
                                        .toCompletableFuture());
                lab.pass(random.nextInt(2));
            }
        }

        private void fault() {
            String id = anyOf(IDS);
            int choice = random.nextInt(6);
            if (!lab.running().contains(id)
                    || lab.running().size() == 1
                    || (lab.running().size() == 2 && choice < 4)) {
                id = anyOf(IDS.stream().filter(one -> !lab.running().contains(one)).toList());
                story.add("start " + id);
                lab.launch(id);
            } else if (choice == 0) {
                story.add("stop " + id);
                lab.leave(id);
                receipts.remove(id);
            } else if (choice == 1 || choice == 5) {
                story.add("kill " + id);
                lab.cutPower(id);
                receipts.remove(id);
            } else if (choice == 2) {
                story.add("isolate " + id);
                lab.network().isolate(id);
            } else {
                story.add("heal");
                lab.network().heal();
            }
        }

        private void changeSubscriber() {
            String name = anyOf(NAMES);
            String id = anyOf(lab.running());
            if (random.nextBoolean()) {
                subscriptions.get(name).request(1 + random.nextInt(40));
                return;
            }
            awaitReceipts(id);
            try {
                subscribe(id, name, random.nextInt(40));
            } catch (MpregUnavailableException e) {
                story.add("refused");
            }
        }

        /* A subscriber waits for its node's own disk without advancing the time. */
        private void awaitReceipts(String id) {
            receipts.getOrDefault(id, List.of()).forEach(lab::await);
        }

        private void subscribe(String id, String name, int credit) {
            story.add("subscribe " + name + " at " + id);
            Set<Integer> got = heard.computeIfAbsent(name, key -> new LinkedHashSet<>());
            subscriptions.put(
                    name,
                    lab.remoteClient(id)
                            .topics()
                            .<Integer>subscribe(
                                    NAME.durable(name).credit(credit),
                                    Integer.class,
                                    message -> got.add(message.body())));
        }
    }
}
