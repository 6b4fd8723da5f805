package io.mpreg.engine.registry;

import static io.mpreg.engine.registry.StoredThing.LINK_QUEUE;
import static io.mpreg.engine.registry.StoredThing.PREPARED_BRANCH;
import static io.mpreg.engine.registry.StoredThing.TOPIC_TRIGGER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.engine.federation.durable.LinkQueues;
import io.mpreg.engine.node.ConfigKeys;
import io.mpreg.engine.topic.QueueKind;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Each {@link StoredThing} through each event in the life of node a, with one and three replicas
 * and in a pair with a witness. The pair has a sample of the events; {@code -Dpair.only=true} gives
 * it all, and leaves the others out. The upgrade needs the folders that each release has written,
 * and is the subject of the tests of released data.
 */
@Tag("slow")
class StoredThingsTest {

    private static final String PAIR = "a pair's";
    private static final String KEYLESS_PAIR = "two nodes without";
    private static final Set<String> PAIR_SAMPLE =
            Set.of("killed", "lost disk", "backup and restore", "stop with hand-over");

    private static final String REPLICAS = "mpreg.queue.replicas";

    @TempDir static Path uploads;

    /** An event in a cluster with some replicas, and the rows to which it does not apply. */
    private static Arguments column(
            String name, String replicas, Consumer<RegistrySteps> event, StoredThing... exempt) {
        return Arguments.of(Named.of(name, event), replicas, Set.of(exempt));
    }

    private static List<Arguments> columns() {
        List<Arguments> all = new ArrayList<>();
        for (String n : List.of("1", "3", PAIR)) {
            all.add(column("restart", n, lab -> absence(lab, 0)));
            all.add(column("away for longer than replace-after", n, lab -> absence(lab, 60_000)));
            all.add(
                    column(
                            "away for a week",
                            n,
                            lab -> {
                                lab.cutPower("a");
                                passWeek(lab);
                                lab.start("a");
                            }));
            // A trigger ends when its nodes have run for five minutes without the function.
            all.add(
                    column(
                            "receivers away for a week",
                            n,
                            StoredThingsTest::passWeek,
                            TOPIC_TRIGGER));
            all.add(
                    column(
                            "forgotten and back",
                            n,
                            lab -> {
                                forget(lab);
                                lab.pass(5_000);
                                lab.start("a");
                            }));
            all.add(column("all lose their power", n, lab -> restartAll(lab)));
            all.add(
                    column(
                            "all stop one by one",
                            n,
                            lab -> {
                                String[] nodes = nodesOf(lab);
                                Stream.of(nodes).forEach(lab::leave);
                                lab.start(nodes);
                            }));
            all.add(column("old copy of the folder", n, StoredThingsTest::revert));
            all.add(column("full disks", n, StoredThingsTest::stopAmongFullDisks));
            all.add(column("limits reached", n, StoredThingsTest::stopBeyondLimits));
            // A branch belongs to a transaction manager, whose log no backup has, and a trigger to
            // a deployed function.
            all.add(
                    column(
                            "backup and restore",
                            n,
                            lab -> SavedCluster.replaceDisks(lab, uploads),
                            PREPARED_BRANCH,
                            TOPIC_TRIGGER));
            for (int millis : new int[] {4, 8, 12, 16, 24, 32, 48}) {
                for (String victims : List.of("a", n.equals(PAIR) ? "b" : "bc")) {
                    all.add(
                            column(
                                    victims + " killed " + millis + " ms into the stop",
                                    n,
                                    lab -> killInStop(lab, victims.split(""), millis)));
                }
            }
        }
        // Without replicas, the queue of a link that is down waits for its node, and holds a drain
        // up.
        all.add(column("stop with hand-over", "1", lab -> lab.leave("a"), LINK_QUEUE));
        all.add(
                column(
                        "drain and forget",
                        "1",
                        lab -> retire(lab, LinkQueues.PREFIX + "far"),
                        LINK_QUEUE));
        for (String n : List.of("3", PAIR)) {
            all.add(column("stop with hand-over", n, lab -> lab.leave("a")));
            all.add(column("drain and forget", n, lab -> retire(lab)));
        }
        all.add(column("killed", PAIR, lab -> lab.cutPower("a")));
        all.add(
                column(
                        "more replicas, then lost for good",
                        "1",
                        lab -> {
                            restartAll(lab, REPLICAS, "auto");
                            lab.pass(90_000);
                            forget(lab);
                        }));
        all.add(column("fewer replicas", "3", lab -> restartAll(lab, REPLICAS, "1")));
        // These destroy the only copy of a thing without replicas.
        for (String n : List.of("3", "auto", PAIR)) {
            all.add(
                    column(
                            "lost disk",
                            n,
                            lab -> {
                                lab.cutPower("a");
                                lab.wipe("a");
                                lab.start("a");
                            }));
            all.add(column("lost for good", n, StoredThingsTest::forget));
            all.add(column("damaged files", n, StoredThingsTest::damage));
        }
        all.add(
                column(
                        "killed while the database is away",
                        PAIR,
                        lab -> {
                            lab.database().away("a", "b");
                            lab.cutPower("a");
                            lab.pass(20_000);
                            lab.database().repair();
                        }));
        all.add(
                column(
                        "survivor restarts with an emptied database",
                        PAIR,
                        lab -> {
                            lab.cutPower("a");
                            lab.pass(10_000);
                            lab.cutPower("b");
                            lab.database().empty();
                            lab.start("b");
                        }));
        all.add(
                column(
                        "each serves alone in turn",
                        PAIR,
                        lab -> {
                            lab.cutPower("b");
                            lab.pass(10_000);
                            lab.start("b").awaitPair().cutPower("a");
                        }));
        all.add(column("gains a witness, then lost", KEYLESS_PAIR, StoredThingsTest::gainWitness));
        return all.stream().filter(column -> isChosen(column.get())).toList();
    }

    private static boolean isChosen(Object[] column) {
        if (Boolean.getBoolean("pair.only")) {
            return column[1].equals(PAIR) || column[1].equals(KEYLESS_PAIR);
        }
        return !column[1].equals(PAIR) || PAIR_SAMPLE.contains(((Named<?>) column[0]).getName());
    }

    private static String[] nodesOf(RegistrySteps lab) {
        return lab.disks().replicas.keySet().stream().sorted().toArray(String[]::new);
    }

    private static void gainWitness(RegistrySteps lab) {
        lab.witness(true);
        for (String id : nodesOf(lab)) {
            lab.leave(id);
            lab.start(id).pass(10_000);
        }
        lab.pass(90_000);
        lab.awaitPair().cutPower("a");
    }

    private static void passWeek(RegistrySteps lab) {
        lab.pass(10_000);
        lab.network().time().skip(Duration.ofDays(7));
        lab.pass(70_000);
    }

    private static void restartAll(RegistrySteps lab, String... keys) {
        lab.cutPower(lab.running().toArray(String[]::new));
        lab.keys.putAll(ConfigKeys.with(Map.of(), keys));
        lab.start(nodesOf(lab));
    }

    private static void revert(RegistrySteps lab) {
        Runnable restore = lab.copyFolder("a");
        lab.assertCanDoEverything("a");
        lab.pass(6_000);
        lab.cutPower("a");
        restore.run();
        lab.start("a");
        lab.pass(10_000);
        lab.node("a").queues().ownership().releaseHeldBack();
    }

    private static void stopAmongFullDisks(RegistrySteps lab) {
        lab.disks().queues.values().forEach(disk -> disk.capacity = disk.size());
        lab.disks().replicas.values().forEach(disk -> disk.capacity(disk.liveBytes()));
        lab.leave("a");
        lab.start("a");
        lab.pass(10_000);
        lab.disks().queues.values().forEach(disk -> disk.capacity = Integer.MAX_VALUE);
        lab.disks().replicas.values().forEach(disk -> disk.capacity(Long.MAX_VALUE));
    }

    private static void stopBeyondLimits(RegistrySteps lab) {
        Map<String, String> usual = Map.copyOf(lab.keys);
        restartAll(
                lab,
                "mpreg.queue.max-depth",
                "1",
                "mpreg.queue.max-queues",
                "1",
                "mpreg.rpc.durable-calls",
                "1",
                "mpreg.pubsub.durable-messages",
                "1",
                "mpreg.federation.queue-depth",
                "1");
        lab.pass(10_000);
        lab.leave("a");
        lab.keys.keySet().retainAll(usual.keySet());
        restartAll(lab);
    }

    /* The healed copy must stand in for that of the last node. */
    private static void damage(RegistrySteps lab) {
        lab.cutPower("a");
        lab.registryDisk("a").damage(lab.disks().random);
        lab.disks().replicas.get("a").damage(lab.disks().random);
        lab.start("a");
        lab.pass(30_000);
        String last = Collections.max(lab.running());
        lab.cutPower(last);
        lab.wipe(last);
        lab.start(last);
    }

    private static void absence(RegistrySteps lab, long millis) {
        lab.cutPower("a");
        lab.pass(millis);
        lab.start("a");
    }

    private static void retire(RegistrySteps lab, String... waitedFor) {
        lab.node("a").departure().drain();
        lab.pass(20_000);
        assertThat(lab.node("a").departure().remains().inTransit()).containsExactly(waitedFor);
        forget(lab);
    }

    private static void forget(RegistrySteps lab) {
        lab.cutPower("a");
        lab.pass(10_000);
        lab.repair("b").forget("a");
    }

    /* The victims hear nothing more from that moment on, and then lose their power. */
    private static void killInStop(RegistrySteps lab, String[] victims, int millis) {
        lab.network()
                .time()
                .schedule(
                        Duration.ofMillis(millis),
                        () -> Stream.of(victims).forEach(lab.network()::isolate));
        lab.node("a").prepareToLeave();
        lab.pass(millis);
        String[] stopped =
                Stream.concat(Stream.of("a"), Stream.of(victims)).distinct().toArray(String[]::new);
        lab.cutPower(stopped);
        lab.network().heal();
        lab.start(stopped);
    }

    /* Nodes b and c go on from their copies, and know nothing of what a has stored since. */
    private static void startCopiesFirst(RegistrySteps lab, List<Runnable> copies) {
        lab.pass(2_000);
        lab.cutPower("a", "b", "c");
        copies.forEach(Runnable::run);
        lab.start("b", "c").pass(20_000);
        lab.start("a").pass(40_000);
        lab.running().forEach(id -> lab.node(id).queues().ownership().releaseHeldBack());
        lab.pass(15_000);
    }

    @ParameterizedTest(name = "the copies have {0}")
    @ValueSource(strings = {"nothing", "the groups", "everything"})
    void itOutlastsOldCopiesThatStartFirst(String copied) {
        try (RegistrySteps lab = cluster("3")) {
            List<String> inEachGroup =
                    StoredThing.numbers(copied.equals("nothing") ? 0 : 8).stream()
                            .map(n -> "q" + n)
                            .toList();
            inEachGroup.forEach(queue -> lab.create("a", queue));
            Runnable store = () -> Stream.of(StoredThing.values()).forEach(one -> one.store(lab));
            if (copied.equals("everything")) {
                store.run();
            }
            lab.pass(2_000);
            List<Runnable> copies = List.of(lab.copyFolder("b"), lab.copyFolder("c"));
            if (!copied.equals("everything")) {
                store.run();
            }
            inEachGroup.forEach(queue -> lab.publish("a", queue, 1));
            lab.assertCanDoEverything("a");
            startCopiesFirst(lab, copies);
            // Imported messages come last, also after those that were parked behind them.
            List<Integer> parked = new ArrayList<>();
            lab.at("b")
                    .<Integer>consume(
                            ConsumerSpec.of(StoredThing.PARKED_COMMIT.queue()).autoAck(true),
                            Integer.class,
                            one -> parked.add(one.body()));
            lab.pass(3_000);
            assertThat(parked).containsExactlyInAnyOrder(0, 1, 2);
            assertAll(
                    Stream.of(StoredThing.values())
                            .filter(thing -> thing != StoredThing.PARKED_COMMIT)
                            .map(
                                    thing ->
                                            () ->
                                                    assertDoesNotThrow(
                                                            () -> thing.check(lab), thing.name())));
        }
    }

    private static RegistrySteps cluster(String replicas) {
        RegistrySteps lab =
                new RegistrySteps(
                        1,
                        "mpreg.queue.replace-after",
                        "40s",
                        "mpreg.rpc.durable-result-time",
                        "13d",
                        "mpreg.federation.link.far",
                        "incoming",
                        "mpreg.federation.rule.far",
                        "far.#",
                        "mpreg.transport.secured",
                        "true");
        switch (replicas) {
            case PAIR -> lab.formPair();
            case KEYLESS_PAIR -> lab.form("a", "b");
            default -> {
                lab.keys.put(REPLICAS, replicas);
                lab.form("a", "b", "c");
            }
        }
        return lab;
    }

    @Test
    void eachKindOfQueueIsStoredByItsRow() {
        for (QueueKind kind : QueueKind.values()) {
            StoredThing.of(kind)
                    .ifPresent(
                            row -> {
                                try (RegistrySteps lab = cluster("1")) {
                                    row.store(lab);
                                    assertThat(lab.node("a").queues().gauges().keySet())
                                            .map(QueueKind::of)
                                            .contains(kind);
                                }
                            });
        }
    }

    @ParameterizedTest(name = "{0}, {1} replicas")
    @MethodSource("columns")
    void itIsThereOnceInOrderAndWithItsState(
            Consumer<RegistrySteps> event,
            String replicas,
            Set<StoredThing> exempt,
            TestInfo column) {
        try (RegistrySteps lab = cluster(replicas)) {
            Stream.of(StoredThing.values()).forEach(thing -> thing.store(lab));
            lab.pass(2_000);
            event.accept(lab);
            lab.pass(15_000);
            assertAll(
                    column.getDisplayName(),
                    Stream.of(StoredThing.values())
                            .filter(thing -> !exempt.contains(thing))
                            .map(
                                    thing ->
                                            () ->
                                                    assertDoesNotThrow(
                                                            () -> thing.check(lab), thing.name())));
        }
    }
}
