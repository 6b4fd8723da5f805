package io.mpreg.engine.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregUnavailableException;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.topic.Publication;
import io.mpreg.engine.cluster.SeedRun;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.logging.Logger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Definitions change while nodes start, stop, crash, sleep, are wiped and cut off. A confirmed
 * message must reach every receiver that was confirmed before it, a deleted queue must stay
 * deleted, and the nodes must end in one registry without an operator.
 */
@Tag("slow")
class RegistrySimulationTest {
    private static final Logger LOG = Logger.getLogger("io.mpreg");
    private static final int[] SIZES = {3, 2, 3, 5, 3, 2, 3, 1, 4, 3};
    private static final int STEPS = 14;
    private static final String TOPIC = "t";

    @Test
    void aConfirmedMessageReachesEveryReceiverThatWasConfirmedBeforeIt() {
        Map<String, Long> totals =
                SeedRun.all(
                        "registry",
                        (seed, report) -> {
                            try (RegistrySteps lab = new RegistrySteps(seed)) {
                                new History(lab, seed, report).run();
                            }
                        });
        assertThat(totals).containsKey("owed");
    }

    /**
     * A group of a queue, or a persistent name, with the messages that it must get and those that
     * it got.
     */
    private record Receiver(
            String queue, String name, boolean replicated, Set<Integer> owed, Set<Integer> got) {
        Receiver(String queue, String name, boolean replicated) {
            this(queue, name, replicated, new TreeSet<>(), new HashSet<>());
        }

        boolean isName() {
            return queue.isEmpty();
        }
    }

    private static final class History {
        private final RegistrySteps lab;
        private final SplittableRandom random;
        private final SeedRun report;
        private final List<String> ids;
        private final List<Receiver> receivers = new ArrayList<>();
        private final Set<String> deleted = new TreeSet<>();
        private final List<String> story = new ArrayList<>();
        private final Set<String> asleep = new HashSet<>();
        private boolean cut;
        private int names;
        private int sent;

        History(RegistrySteps lab, long seed, SeedRun report) {
            this.lab = lab;
            this.random = new SplittableRandom(seed);
            this.report = report;
            this.ids =
                    List.of("a", "b", "c", "d", "e").subList(0, SIZES[(int) (seed % SIZES.length)]);
        }

        void run() {
            lab.form(ids.toArray(String[]::new));
            for (int i = 0; i < STEPS; i++) {
                if (i % 2 == 0) {
                    define();
                } else {
                    fault();
                }
                burst();
                lab.pass(random.nextInt(random.nextInt(3) == 0 ? 5_000 : 50));
                burst();
            }
            restore();
            check();
        }

        private String anyOf(Collection<String> nodes) {
            return List.copyOf(nodes).get(random.nextInt(nodes.size()));
        }

        private void tell(String event) {
            story.add(event);
            LOG.info("STEP " + event);
        }

        /** Publishes at each node, and sends to a queue by name. */
        private void burst() {
            for (String id : lab.running()) {
                if (asleep.contains(id)) {
                    continue;
                }
                int n = sent++;
                LOG.info("publishes " + n + " at " + id);
                expect(
                        lab.application(id)
                                .topics()
                                .publishAsync(
                                        Publication.on(TOPIC)
                                                .payload(n)
                                                .guarantee(Guarantee.AT_LEAST_ONCE)),
                        n,
                        List.copyOf(receivers));
                List<String> queues = queues();
                if (!queues.isEmpty()) {
                    String queue = anyOf(queues);
                    int direct = sent++;
                    expect(
                            lab.at(id).sendAsync(queue, QueueMessage.of(direct)),
                            direct,
                            receivers.stream().filter(one -> one.queue.equals(queue)).toList());
                }
            }
        }

        private List<String> queues() {
            return receivers.stream()
                    .filter(one -> !one.isName())
                    .map(Receiver::queue)
                    .distinct()
                    .toList();
        }

        private void expect(CompletionStage<?> receipt, int n, List<Receiver> before) {
            receipt.whenComplete(
                    (confirmed, failure) -> {
                        LOG.info("answer to " + n + ": " + (failure == null ? confirmed : failure));
                        report.count(failure == null ? "confirmed" : "refused", 1);
                        if (failure == null) {
                            before.forEach(one -> one.owed.add(n));
                        }
                    });
        }

        private void define() {
            List<String> awake = lab.running().stream().filter(id -> !asleep.contains(id)).toList();
            if (awake.isEmpty()) {
                return;
            }
            String id = anyOf(awake);
            int choice = random.nextInt(10);
            try {
                if (choice < 4 || queues().isEmpty()) {
                    create(id, choice == 0 && ids.size() >= 3);
                } else if (choice < 6) {
                    Receiver sibling =
                            receivers.stream()
                                    .filter(
                                            one ->
                                                    one.queue.equals(
                                                            queues().get(choice % queues().size())))
                                    .findFirst()
                                    .orElseThrow();
                    join(id, new Receiver(sibling.queue, "g" + names++, sibling.replicated));
                } else if (choice < 8) {
                    Receiver name = new Receiver("", "n" + names++, false);
                    tell("subscribe " + name.name + " at " + id);
                    name.got.addAll(lab.collect(id, name.name, TOPIC));
                    confirm(id, name);
                } else {
                    String queue = anyOf(queues());
                    tell("delete " + queue + " at " + id);
                    receivers.removeIf(one -> one.queue.equals(queue));
                    if (lab.at(id).delete(queue) && lab.status(id).provisional() == 0) {
                        deleted.add(queue);
                    }
                }
            } catch (MpregUnavailableException e) {
                tell("refused");
                report.count("definitions refused", 1);
            }
        }

        private void create(String id, boolean replicated) {
            String queue =
                    deleted.isEmpty() || random.nextBoolean() ? "q" + names++ : anyOf(deleted);
            tell("create " + queue + (replicated ? " with replicas" : "") + " at " + id);
            deleted.remove(queue);
            boolean created =
                    lab.at(id)
                            .create(
                                    QueueSpec.builder(queue)
                                            .replicas(replicated ? 3 : 1)
                                            .ackTimeout(Duration.ofSeconds(1))
                                            .backoff(Duration.ZERO)
                                            .build());
            if (created) {
                lab.at(id).bind(QueueBinding.of(queue, TOPIC));
                join(id, new Receiver(queue, "g" + names++, replicated));
            }
        }

        private void join(String id, Receiver group) {
            tell("join " + group.queue + "/" + group.name + " at " + id);
            lab.at(id)
                    .<Integer>consume(
                            ConsumerSpec.of(group.queue).group(group.name).prefetch(1),
                            Integer.class,
                            delivery -> group.got.add(delivery.body()))
                    .close();
            confirm(id, group);
        }

        private void confirm(String id, Receiver receiver) {
            if (lab.status(id).provisional() == 0) {
                receivers.add(receiver);
                report.count("receivers", 1);
            }
        }

        private void fault() {
            String id = anyOf(ids);
            int choice = random.nextInt(12);
            report.count("faults", 1);
            if (!asleep.isEmpty() || (cut && choice < 6)) {
                tell("heal");
                repair();
            } else if (!lab.running().contains(id)
                    || (lab.running().size() < ids.size() && choice < 5)) {
                String back =
                        anyOf(ids.stream().filter(one -> !lab.running().contains(one)).toList());
                tell("start " + back);
                lab.launch(back);
            } else if (choice < 3 || choice == 11) {
                tell("stop " + id);
                lab.leave(id);
            } else if (choice < 6) {
                tell("kill " + id);
                lab.cutPower(id);
            } else if (choice < 8) {
                tell("isolate " + id);
                lab.network().isolate(id);
                cut = true;
            } else if (choice < 9) {
                String other = anyOf(ids);
                tell("cut " + id + " to " + other);
                lab.network().cutOneWay(id, other);
                cut = true;
            } else if (choice < 10) {
                tell("pause " + id);
                lab.network().pause(id);
                asleep.add(id);
            } else if (ids.size() > 1) {
                wipe(id);
            }
        }

        /* An empty disk may lose only what had no replicas, and only if the others had caught up. */
        private void wipe(String id) {
            restore();
            tell("wipe " + id);
            Set<String> held = lab.node(id).queues().gauges().keySet();
            receivers.stream()
                    .filter(one -> one.isName() || (!one.replicated && held.contains(one.queue)))
                    .forEach(one -> one.owed.clear());
            lab.cutPower(id);
            lab.wipe(id);
            lab.launch(id);
            report.count("wipes", 1);
        }

        private void repair() {
            asleep.forEach(lab.network()::resume);
            asleep.clear();
            lab.network().heal();
            cut = false;
        }

        /** Ends all faults, and waits until the cluster is whole and every message is answered. */
        private void restore() {
            tell("restore");
            repair();
            ids.stream().filter(id -> !lab.running().contains(id)).forEach(lab::launch);
            int calm = 0;
            for (int i = 0; i < 200 && calm < 8; i++) {
                lab.pass(250);
                calm = isWhole() ? calm + 1 : 0;
            }
            assertThat(calm)
                    .as(
                            "%s, %s after %s",
                            ids.stream().map(lab::status).toList(),
                            lab.application("a").replicas().groups(),
                            story)
                    .isEqualTo(8);
            lab.assertOneRegistry();
        }

        private boolean isWhole() {
            return ids.stream()
                            .map(lab::status)
                            .allMatch(
                                    status ->
                                            status.current()
                                                    && status.leader().isPresent()
                                                    && status.provisional() == 0
                                                    && status.voters().size()
                                                            == (ids.size() == 4 ? 3 : ids.size()))
                    && lab.application("a").replicas().groups().stream()
                            .allMatch(group -> group.queues().isEmpty() || group.isHealthy());
        }

        private void check() {
            assertThat(lab.publish(anyOf(ids), TOPIC, -1).queues())
                    .as("after %s", story)
                    .containsAll(queues())
                    .noneMatch(deleted::contains);
            for (Receiver one : receivers) {
                for (int round = 0;
                        round < 10 && (round == 0 || !one.got.containsAll(one.owed));
                        round++) {
                    lab.pass(round == 0 ? 0 : 1_000);
                    one.got.addAll(
                            one.isName()
                                    ? lab.collect(anyOf(ids), one.name, TOPIC)
                                    : lab.drain(anyOf(ids), one.queue, one.name));
                }
                assertThat(one.owed)
                        .filteredOn(n -> !one.got.contains(n))
                        .as("lost by %s/%s after %s", one.queue, one.name, story)
                        .isEmpty();
                report.count("owed", one.owed.size());
            }
        }
    }
}
