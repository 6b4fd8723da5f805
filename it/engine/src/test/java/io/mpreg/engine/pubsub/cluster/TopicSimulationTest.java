package io.mpreg.engine.pubsub.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Guarantee;
import io.mpreg.api.topic.GroupChoice;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.api.topic.TopicClient;
import io.mpreg.engine.cluster.SeedRun;
import io.mpreg.engine.cluster.SimulatedNetwork;
import io.mpreg.engine.node.SimulatedNodes;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every node publishes rising numbers, while subscribers come and go or nodes fail. */
@Tag("slow")
class TopicSimulationTest {
    private static final List<String> IDS = List.of("a", "b", "c");
    private static final SubscriptionSpec ALL = SubscriptionSpec.of("q.*");
    private static final SubscriptionSpec PAST = ALL.backlog(Duration.ofHours(1));

    @TempDir Path data;

    @Test
    void everyMessageArrivesOnceAndInOrderWhileNoNodeFails() {
        SeedRun.all(
                "topics without failures",
                150,
                (seed, report) -> {
                    try (Run run = new Run(seed, report)) {
                        run.churn();
                    }
                });
    }

    @Test
    void faultsNeverDoubleOrReorderAndHealedNodesLoseNothing() {
        SeedRun.all(
                "topics under faults",
                150,
                (seed, report) -> {
                    try (Run run = new Run(seed, report)) {
                        run.faults();
                    }
                });
    }

    private final class Run implements AutoCloseable {
        private final SimulatedNodes nodes;
        private final Random random;
        private final SeedRun report;
        private final SubscriptionSpec group;
        private final Map<String, TopicClient> clients = new HashMap<>();
        private final List<Heard> members = new ArrayList<>();

        /** The start of a node that published each number. */
        private final List<TopicClient> publishers = new ArrayList<>();

        Run(long seed, SeedRun report) {
            this.report = report;
            random = new Random(new SplittableRandom(seed).nextLong());
            nodes = new SimulatedNodes(seed, data).inMemory();
            group = ALL.group("g", GroupChoice.values()[random.nextInt(3)]).keyHeader("k");
            IDS.forEach(this::start);
            nodes.advance(Duration.ofMillis(100));
            nodes.network().loss(random.nextBoolean() ? 0 : 0.02);
        }

        private void start(String id) {
            nodes.start(
                    nodes.network().group(id).clockOffset(Duration.ofHours(random.nextInt(3) - 1)));
            clients.put(id, nodes.client(id).topics());
        }

        private String any() {
            return IDS.get(random.nextInt(IDS.size()));
        }

        private Heard listen(String id, SubscriptionSpec spec) {
            return new Heard(clients.get(id), spec);
        }

        /* Publications run from timers, so they also happen while a subscription is being made. */
        private void publishDuring(int millis, int count) {
            for (int i = 0; i < count; i++) {
                nodes.network()
                        .time()
                        .schedule(
                                Duration.ofNanos(random.nextLong(millis * 1_000_000L)),
                                this::publish);
            }
        }

        private void publish() {
            TopicClient client = clients.get(any());
            if (client != null) {
                int n = publishers.size();
                publishers.add(client);
                client.publishAsync(
                        Publication.on("q." + n % 2)
                                .payload(n)
                                .header("k", "" + n % 7)
                                .guarantee(
                                        random.nextInt(10) == 0
                                                ? Guarantee.AT_LEAST_ONCE
                                                : Guarantee.FIRE_AND_FORGET));
            }
        }

        void churn() {
            publishDuring(1, 5);
            nodes.advance(Duration.ofMillis(1));
            publishDuring(5, 10);
            members.add(listen(any(), group.backlog(Duration.ofHours(1))));
            List<Heard> present = new ArrayList<>(members);
            Map<Heard, Integer> firsts = new LinkedHashMap<>();
            for (int step = 0; step < 12; step++) {
                publishDuring(8, 12);
                switch (random.nextInt(5)) {
                    case 0 -> firsts.put(listen(any(), PAST), 0);
                    case 1 -> firsts.put(listen(any(), ALL), publishers.size());
                    case 2 -> listen(any(), SubscriptionSpec.of("q.0")).subscription.close();
                    default -> {
                        Heard joined = listen(any(), group.credit(random.nextInt(10)));
                        members.add(joined);
                        present.add(joined);
                        if (random.nextInt(4) > 0) {
                            present.remove(random.nextInt(present.size())).subscription.close();
                        }
                    }
                }
                nodes.advance(Duration.ofMillis(random.nextInt(4)));
            }
            present.forEach(member -> member.subscription.request(1000));
            nodes.advance(Duration.ofSeconds(1));
            firsts.forEach(this::check);
            assertThat(Heard.together(members)).isEqualTo(ThreeNodes.numbers(0, publishers.size()));
        }

        void faults() {
            Map<String, Heard> plain = new TreeMap<>();
            Consumer<String> subscribe =
                    id -> {
                        plain.put(id, listen(id, PAST));
                        members.add(listen(id, group));
                    };
            IDS.forEach(subscribe);
            for (int step = 0; step < 3; step++) {
                String victim = any();
                Duration time = Duration.ofMillis(random.nextInt(6_000));
                publishDuring(8_000, 30);
                publishDuring(3, 10);
                nodes.advance(Duration.ofMillis(2));
                String fault =
                        List.of("cuts", "one-way cuts", "pauses", "restarts")
                                .get(random.nextInt(4));
                inject(fault, victim, time);
                if (fault.equals("restarts")) {
                    check(plain.get(victim), publishers.size());
                    subscribe.accept(victim);
                }
                report.count(fault, 1);
                nodes.advance(Duration.ofMillis(random.nextInt(3_000)));
            }
            nodes.advance(Duration.ofSeconds(10));
            int healed = publishers.size();
            publishDuring(10, 30);
            nodes.advance(Duration.ofSeconds(1));
            plain.values().forEach(heard -> check(heard, healed));
            assertThat(Heard.together(members))
                    .doesNotHaveDuplicates()
                    .containsAll(ThreeNodes.numbers(healed, publishers.size()));
        }

        private void inject(String fault, String victim, Duration time) {
            SimulatedNetwork network = nodes.network();
            switch (fault) {
                case "cuts" -> {
                    network.isolate(victim);
                    nodes.advance(time);
                    network.heal();
                }
                case "one-way cuts" -> {
                    network.cutOneWay(victim, IDS.get((IDS.indexOf(victim) + 1) % 3));
                    nodes.advance(time);
                    network.heal();
                }
                case "pauses" -> {
                    TopicClient asleep = clients.remove(victim);
                    network.pause(victim);
                    nodes.advance(time);
                    network.resume(victim);
                    clients.put(victim, asleep);
                }
                default -> {
                    clients.remove(victim);
                    nodes.kill(victim);
                    nodes.advance(time);
                    start(victim);
                    nodes.advance(Duration.ofMillis(random.nextInt(100)));
                }
            }
        }

        private void check(Heard heard, int first) {
            List<Integer> got = heard.numbers();
            assertThat(got.stream().filter(n -> n >= first).sorted().toList())
                    .isEqualTo(ThreeNodes.numbers(first, publishers.size()));
            Map<TopicClient, Integer> last = new HashMap<>();
            for (int n : got) {
                Integer before = last.put(publishers.get(n), n);
                if (before != null && before >= n) {
                    throw new AssertionError(n + " came after " + before + " in " + got);
                }
            }
            report.count("deliveries", got.size());
        }

        @Override
        public void close() {
            report.count("publications", publishers.size());
            clients.clear();
            nodes.close();
        }
    }
}
