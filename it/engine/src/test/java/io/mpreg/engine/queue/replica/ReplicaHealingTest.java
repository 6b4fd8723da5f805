package io.mpreg.engine.queue.replica;

import static io.mpreg.engine.queue.replica.ReplicaSteps.QUEUE;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Ulid;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.engine.consensus.HeapDisk;
import io.mpreg.engine.journal.SimDisk;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A replicated queue whose disks are damaged, full, old or gone, without an operator. */
@Tag("slow")
class ReplicaHealingTest {
    private final ReplicaSteps lab = new ReplicaSteps(1, Map.of()).start("a", "b", "c");
    private final List<String> sent = new ArrayList<>();

    @AfterEach
    void stop() {
        lab.close();
    }

    private void create(boolean stream) {
        QueueSpec.Builder queue = QueueSpec.builder(QUEUE).replicas(3).deadLetter(false);
        lab.queues("a").create((stream ? queue.retainTime(Duration.ofDays(1)) : queue).build());
        lab.lead("a");
        send("a", 50);
        lab.pass(40_000);
    }

    private void send(String id, int count) {
        for (int i = 0; i < count; i++) {
            String text = "order " + sent.size() + ";";
            lab.await(lab.queues(id).sendAsync(QUEUE, QueueMessage.of(text).orderingKey("k")));
            sent.add(text);
        }
    }

    private HeapDisk disk(String id) {
        return lab.disks().replicas.get(id);
    }

    private void assertAllArrive(String id) {
        List<String> got = new ArrayList<>();
        lab.queues(id)
                .<String>consume(
                        ConsumerSpec.of(QUEUE).autoAck(true),
                        String.class,
                        delivery -> got.add(delivery.body()));
        lab.until("all messages", 180, () -> got.size() >= sent.size());
        assertThat(got).isEqualTo(sent);
    }

    private void awaitWholeDisks() {
        lab.until(
                "whole disks",
                240,
                () -> lab.running().stream().allMatch(id -> disk(id).isWhole()));
        lab.awaitHealth();
    }

    @Test
    void aLeaderThatCannotReadAMessageLeavesItToAnother() {
        create(false);
        lab.lead("b");
        lab.lead("a");
        lab.cutPower("c");
        disk("a").damage("order 20;");

        assertAllArrive("a");
        lab.pass(60_000);
        assertThat(disk("a").hasSetAside()).as("while its vote is needed").isFalse();
        assertThat(lab.application("a").monitor().alerts().items())
                .anyMatch(alert -> alert.type().equals("damaged_store"));
        lab.start("c");
        awaitWholeDisks();
    }

    @ParameterizedTest
    @CsvSource({"a,false", "b,false", "ab,false", "abc,false", "a,true", "b,true", "ab,true"})
    void damageThatNobodyReadsIsFoundAndHealed(String damaged, boolean restarts) {
        create(false);
        String[] victims = damaged.split("");
        List.of(victims).forEach(id -> disk(id).damage("order 2" + damaged.indexOf(id) + ";"));
        if (restarts) {
            lab.cutPower(victims);
            lab.start(victims);
        }
        lab.pass(60_000);
        lab.until(
                "a group",
                240,
                () ->
                        lab.running().stream().allMatch(id -> disk(id).isWhole())
                                && lab.group().isHealthy());

        lab.cutPower("c");
        lab.leader();
        assertAllArrive("a");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6})
    void aRecoveryThatIsCutShortIsCompleted(int writes) {
        create(false);
        lab.cutPower("a", "b");
        List.of("a", "b").forEach(lab.disks().replicas::remove);
        lab.start("a", "b");
        AtomicBoolean dead = new AtomicBoolean();
        disk("c")
                .losePowerAfter(
                        writes,
                        () -> {
                            dead.set(true);
                            lab.network().kill("c");
                        });
        lab.until("the recovery", 60, dead::get);

        lab.cutPower("c");
        lab.start("c").pass(60_000);

        lab.awaitHealth();
        assertAllArrive("a");
    }

    @ParameterizedTest
    @CsvSource({"false,20,21", "false,52,57", "false,59,50", "true,52,57"})
    void messagesThatOnlyTwoDamagedStoresHaveAreSalvaged(boolean stream, int onA, int onB) {
        create(stream);
        lab.cutPower("c");
        send("a", 10);
        disk("a").damage("order " + onA + ";");
        disk("b").damage("order " + onB + ";");
        lab.cutPower("a", "b");
        lab.start("a", "b", "c").pass(60_000);

        awaitWholeDisks();
        if (stream) {
            assertThat(lab.streamText("a")).contains(sent);
        } else {
            assertAllArrive("a");
        }
    }

    @ParameterizedTest
    @CsvSource({"0,55,55", "60000,20,50"})
    void aGroupDoesNotGoOnByItselfWithoutConfirmedMessages(int lag, int damaged, int salvaged) {
        create(false);
        lab.cutPower("c");
        send("a", 10);
        lab.pass(lag);
        send("a", 1);
        List.of("a", "b").forEach(id -> disk(id).damage("order " + damaged + ";"));
        lab.cutPower("a", "b");
        lab.start("a", "b", "c").pass(120_000);

        assertThat(lab.log.warnings).anyMatch(line -> line.contains("cannot be salvaged"));
        assertThat(lab.group().leader()).isEmpty();

        lab.node("a").repair().orElseThrow().recover();
        sent.subList(salvaged, sent.size()).clear();
        assertAllArrive("a");
    }

    @Test
    void aMessageThatIsDamagedEverywhereWaitsUntilItIsRemoved() {
        create(false);
        Ulid id = lab.queues("a").browse(QUEUE, 1).get(0).messageId();
        lab.lead("b");
        lab.running().forEach(node -> disk(node).damage("order 0;"));
        lab.pass(120_000);
        assertThat(lab.application("a").monitor().alerts().items())
                .anyMatch(alert -> alert.type().equals("damaged_store"));

        assertThat(lab.queues("a").remove(QUEUE, List.of(id))).containsExactly(id);
        sent.remove(0);

        awaitWholeDisks();
        assertAllArrive("a");
    }

    @Test
    void aDamagedLeaderDoesNotStopTheRefillOfAnother() {
        create(false);
        disk("a").damage("order 20;");
        lab.cutPower("b");
        lab.wipe("b");
        lab.start("b");

        awaitWholeDisks();
        lab.lead("b");
        assertAllArrive("b");
    }

    @ParameterizedTest
    @CsvSource({"a,flip", "b,flip", "abc,flip", "a,short", "b,short", "b,restart"})
    void aDamagedStreamFileIsFetchedAgain(String damaged, String how) throws IOException {
        create(true);
        for (String id : damaged.split("")) {
            SimDisk files = disk(id).streamDisk();
            if (how.equals("flip")) {
                lab.damage(id, "order 2" + damaged.indexOf(id) + ";");
            } else {
                files.truncate(
                        files.files().stream()
                                .filter(name -> name.endsWith(".stream"))
                                .findAny()
                                .orElseThrow(),
                        500);
            }
            if (how.equals("restart")) {
                lab.stop(id);
                lab.start(id);
            }
        }
        send("a", 5);
        lab.pass(150_000);
        send("a", 5);
        lab.pass(5_000);

        for (String id : lab.running()) {
            assertThat(lab.streamText(id)).as(id).contains(sent);
        }
        assertThat(lab.application("a").monitor().alerts().items())
                .noneMatch(alert -> alert.type().equals("damaged_files"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "b"})
    void oneFullDiskStopsNothingAndTakesNothing(String full) {
        create(false);
        disk(full).capacity(0);
        send("c", 5);
        lab.pass(2_000);
        long before = disk(full).liveBytes();
        send("c", 300);
        lab.pass(10_000);

        assertThat(disk(full).liveBytes() - before).isLessThan(2_000);
        assertThat(lab.leader()).isNotEqualTo(full);
        disk(full).capacity(Long.MAX_VALUE);
        lab.lead(full);
        assertAllArrive(full);
    }

    @Test
    void aDiskThatIsFullOfFinishedMessagesCatchesUp() {
        create(false);
        send("a", 300);
        disk("b").capacity(disk("b").liveBytes() / 2);
        lab.pass(2_000);
        send("a", 300);
        lab.queues("a").purge(QUEUE);
        sent.clear();
        send("a", 5);
        lab.pass(70_000);

        lab.lead("b");
        assertAllArrive("b");
    }

    @Test
    void anOldCopyHelpsNoReplicaToLeadThatLacksConfirmedMessages() {
        create(false);
        HeapDisk old = disk("b").afterCrash(lab.random);
        send("a", 5);
        lab.pass(5_000);
        lab.cutPower("c");
        send("a", 5);
        lab.cutPower("a", "b");
        lab.disks().replicas.put("b", old);
        lab.start("b", "c").pass(30_000);

        assertThat(lab.group().leader()).isEmpty();
        assertThat(lab.log.warnings).anyMatch(line -> line.contains("older than"));
        lab.start("a");
        lab.awaitHealth();
        lab.cutPower("a");
        lab.leader();
        assertAllArrive("b");
    }

    @Test
    void copiesOfAllNodesFromDifferentTimesGoOnFromTheLatest() {
        create(false);
        Map<String, HeapDisk> copies = new HashMap<>();
        for (String id : List.of("a", "b", "c")) {
            send("a", 5);
            lab.pass(5_000);
            copies.put(id, disk(id).afterCrash(lab.random));
        }
        lab.cutPower("a", "b", "c");
        lab.disks().replicas.putAll(copies);
        lab.start("a", "b", "c").awaitHealth();

        assertAllArrive("a");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "2"})
    void podsWithoutVolumesAreRolledOneByOne(String suffix) {
        create(false);
        for (String old : List.of("a", "b", "c")) {
            String pod = old + suffix;
            lab.leave(old);
            lab.wipe(old);
            lab.launch(pod);
            lab.until("a ready pod", 60, lab.node(pod)::isReady);
            send(pod, 5);
        }

        assertAllArrive("a" + suffix);
    }

    @Test
    void aStoppingNodeHandsNothingToAFullOne() {
        create(false);
        List<String> plain = List.of("q1", "q2", "q3", "q4");
        plain.forEach(name -> lab.queues("a").create(QueueSpec.named(name)));
        disk("b").capacity(0);
        disk("b").reportStatus();
        lab.pass(3_000);

        lab.leave("a");

        assertThat(lab.leader()).isEqualTo("c");
        assertThat(lab.node("c").queues().ownership().ownedBy("c")).containsAll(plain);
    }
}
