package io.mpreg.engine.queue.replica;

import static io.mpreg.engine.queue.replica.ReplicaSteps.QUEUE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.Guarantee;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.SendReceipt;
import io.mpreg.api.stream.StreamInfo;
import io.mpreg.api.stream.StreamPage;
import io.mpreg.api.stream.StreamPosition;
import io.mpreg.engine.journal.SimDisk;
import io.mpreg.engine.queue.StreamTaker;
import io.mpreg.engine.queue.StreamTaker.Taken;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The promises of a replicated stream, one fault at a time. */
@Tag("slow")
class ReplicatedStreamTest {
    private static final List<String> NODES = List.of("a", "b", "c");
    private static final String PADDING = "x".repeat(4_000);

    private final ReplicaSteps lab = new ReplicaSteps(1, Map.of()).start("a", "b", "c");

    @AfterEach
    void stop() {
        lab.close();
    }

    private static QueueSpec.Builder stream() {
        return QueueSpec.builder(QUEUE).replicas(3).retainBytes(1 << 30);
    }

    private void create(QueueSpec.Builder spec) {
        lab.queues("a").create(spec.build());
        lab.lead("a");
    }

    private QueueClient leader() {
        return lab.queues(lab.leader());
    }

    private static QueueMessage message(String name) {
        return QueueMessage.of(PADDING).header("name", name);
    }

    private static List<String> names(String prefix, int from, int to) {
        return IntStream.range(from, to).mapToObj(i -> prefix + i).toList();
    }

    private long send(List<String> names) {
        QueueClient queues = leader();
        List<CompletionStage<SendReceipt>> sent = new ArrayList<>();
        names.forEach(name -> sent.add(queues.sendAsync(QUEUE, message(name))));
        return sent.stream()
                .mapToLong(one -> lab.await(one).offset().orElseThrow())
                .max()
                .orElseThrow();
    }

    private List<String> read() {
        List<String> names = new ArrayList<>();
        for (long offset = info().firstOffset(); offset < info().nextOffset(); ) {
            StreamPage page = leader().read(QUEUE, StreamPosition.offset(offset), 500);
            page.messages().forEach(one -> names.add(one.headers().values().get("name")));
            offset = page.next();
        }
        return names;
    }

    private StreamInfo info() {
        return leader().info(QUEUE).orElseThrow().stream().orElseThrow();
    }

    private void assertEveryReplicaHas(List<String> names) {
        lab.awaitHealth();
        for (String node : lab.group().nodes()) {
            lab.lead(node);
            assertThat(read()).as("on %s", node).isEqualTo(names);
        }
    }

    private SimDisk disk(String node) {
        return lab.disks().replicas.get(node).streamDisk();
    }

    private long storedBytes(String node) {
        return disk(node).files().stream().mapToLong(file -> disk(node).bytes(file).length).sum();
    }

    /* The entries below the last snapshot are gone afterwards. */
    private void awaitSnapshots() {
        lab.pass(45_000);
    }

    private void restartAll() {
        NODES.forEach(lab::cutPower);
        lab.start("a", "b", "c").awaitHealth();
    }

    @Test
    void cursorsAndKeysSurviveInTheLogAndInASnapshot() {
        create(stream());
        QueueMessage once = message("once").guarantee(Guarantee.EXACTLY_ONCE).dedupeId("key");
        assertThat(lab.await(lab.queues("b").sendAsync(QUEUE, once)).offset()).hasValue(0);
        send(names("m", 1, 5));
        leader().seek(QUEUE, "readers", StreamPosition.offset(3));
        for (int round = 0; round < 2; round++) {
            restartAll();
            assertThat(lab.await(leader().sendAsync(QUEUE, once)).duplicate()).isTrue();
            assertThat(info().groups()).contains(new StreamInfo.Group("readers", 3, 2, 0));
            awaitSnapshots();
        }
        assertThat(read()).containsExactly("once", "m1", "m2", "m3", "m4");
    }

    @Test
    void aConfirmedRangeSurvivesItsLeaderAndBlocksGoOnAtTheNext() {
        create(stream());
        send(names("m", 0, 700));
        List<Taken> got = new ArrayList<>();
        StreamTaker.attach(
                lab.queues("a"),
                ConsumerSpec.of(QUEUE).from(StreamPosition.FIRST).prefetch(40),
                got::add);
        lab.pass(100);
        assertThat(got).hasSize(40).allMatch(one -> one.lease() != null);
        assertThat(lab.await(Taken.ack(got.subList(0, 25)).getLast())).isTrue();

        lab.lead("b");
        lab.pass(1_000);
        got.clear();
        lab.lead("a");
        List<Taken> all = new ArrayList<>();
        for (int round = 0; round < 100; round++) {
            lab.pass(100);
            all.addAll(got);
            Taken.ack(got);
            got.clear();
        }
        assertThat(all).map(Taken::offset).contains(699L).allMatch(offset -> offset >= 25);
        assertThat(all.getLast().lease()).isNotNull();
        assertThat(info().groups()).containsExactly(new StreamInfo.Group("", 700, 0, 0));
    }

    @Test
    void aSendWhoseConfirmationWasLostGetsItsOffsetFromTheNextLeader() {
        create(stream());
        send(names("m", 0, 3));
        lab.start("d");
        lab.await(lab.queues("d").sendAsync(QUEUE, message("m3")));
        lab.network().cutOneWay("a", "d");
        CompletionStage<SendReceipt> sent = lab.queues("d").sendAsync(QUEUE, message("m4"));
        lab.pass(100);
        assertThat(send(List.of("m5"))).isEqualTo(5);
        lab.cutPower("a");
        assertThat(lab.await(sent).offset()).hasValue(4);
        assertThat(read()).isEqualTo(names("m", 0, 6));
    }

    @Test
    void theRaftLogFreesMessagesThatTheStreamLogHasForced() {
        create(stream());
        send(names("m", 0, 300));
        lab.pass(3_000);
        leader().seek(QUEUE, "readers", StreamPosition.FIRST);
        awaitSnapshots();
        for (String node : NODES) {
            assertThat(lab.disks().replicas.get(node).liveBytes()).isLessThan(20_000);
            assertThat(storedBytes(node)).isGreaterThan(1_200_000);
        }
    }

    @Test
    void aNewReplicaIsFilledWhileTheLeaderAppendsAndTrimsAndTheOldOneFreesItsFiles() {
        create(stream().retainBytes(3 << 20));
        send(names("m", 0, 700));
        awaitSnapshots();
        lab.start("d");
        lab.replicas().place(QUEUE, List.of("a", "b", "d"), Optional.empty());
        int count = 700;
        for (; lab.group().nodes().contains("c") || count < 1_000; count += 5) {
            assertThat(count).isLessThan(5_000);
            send(names("m", count, count + 5));
            lab.pass(20);
        }
        lab.pass(3_000);
        assertThat(info().firstOffset()).isPositive();
        assertEveryReplicaHas(names("m", (int) info().firstOffset(), count));
        assertThat(disk("c").files()).isEmpty();
    }

    @Test
    void aReplicaThatHasLostItsStreamFilesFetchesThemBeforeItLeads() {
        create(stream());
        send(names("m", 0, 600));
        awaitSnapshots();
        lab.cutPower("b");
        // Only the replica without files can win the election, as its Raft log is longer.
        send(List.of("m600"));
        lab.cutPower("a");
        lab.cutPower("c");
        lab.disks().replicas.get("a").loseStreams();
        // Without space it cannot end its fetch.
        disk("a").capacity(0);
        lab.start("a", "b");
        assertThat(lab.leader()).isEqualTo("b");
        assertThat(read()).isEqualTo(names("m", 0, 601));
        assertThat(lab.group().behind()).contains("a");
        disk("a").capacity(Long.MAX_VALUE);
        lab.start("c");
        assertEveryReplicaHas(names("m", 0, 601));
    }

    @Test
    void aNewReplicaGetsTheMessagesOfTheLeadersDamagedFileFromAnother() {
        create(stream());
        send(names("m", 0, 20));
        awaitSnapshots();
        lab.damage("a", "m10");
        read();
        assertThat(info().damagedFiles()).hasSize(1);

        lab.start("d");
        lab.replicas().place(QUEUE, List.of("a", "b", "d"), Optional.of("d"));
        lab.until("d as leader", 30, () -> lab.group().leader().equals(Optional.of("d")));
        assertThat(read()).isEqualTo(names("m", 0, 20));
        assertThat(info().damagedFiles()).isEmpty();
    }

    @Test
    void aStartSetsAsideTheStreamLogsOfReplicasThatItDoesNotKnow() {
        create(stream());
        lab.stop("c");
        lab.disks().replicas.get("c").streams().open("removed-1").force();
        lab.disks().replicas.get("c").close();
        assertThat(disk("c").folders()).hasSize(2);
        lab.start("c");
        assertThat(disk("c").folders()).hasSize(2).contains("removed-1.unknown");
    }

    @Test
    void lostMessagesAreGivenUpOnlyWhenAllReplicasLackThemAndCountAsMissed() {
        create(stream());
        leader().seek(QUEUE, "readers", StreamPosition.FIRST);
        send(names("m", 0, 10));
        lab.pass(3_000);
        leader().seek(QUEUE, "others", StreamPosition.FIRST);
        awaitSnapshots();
        for (String node : NODES) {
            lab.cutPower(node);
            lab.disks().replicas.get(node).loseStreams();
        }
        lab.start("a", "b").pass(20_000);
        assertThat(lab.group().leader()).isEmpty();

        lab.start("c").awaitHealth();
        assertThat(send(List.of("later"))).isEqualTo(10);
        List<Delivery<String>> deliveries = new ArrayList<>();
        leader().<String>consume(
                        ConsumerSpec.of(QUEUE).group("readers"), String.class, deliveries::add);
        lab.pass(500);
        assertThat(deliveries).extracting(Delivery::missed).containsExactly(10L);
        assertEveryReplicaHas(List.of("later"));
    }

    @Test
    void aFullStreamDiskRefusesSendsAndLosesNoConfirmedOneInACrash() {
        create(stream());
        send(List.of("m0"));
        lab.pass(2_000);
        NODES.forEach(node -> disk(node).capacity(storedBytes(node)));
        send(names("m", 1, 20));
        lab.pass(2_000);
        assertThatThrownBy(() -> send(List.of("refused"))).hasMessageContaining("is full");
        leader().seek(QUEUE, "readers", StreamPosition.FIRST);
        awaitSnapshots();
        assertThat(read()).isEqualTo(names("m", 0, 20));

        for (String node : NODES) {
            lab.cutPower(node);
            disk(node).capacity(storedBytes(node));
        }
        lab.start("a", "b", "c").awaitHealth();
        assertThat(read()).isEqualTo(names("m", 0, 20));
        NODES.forEach(node -> disk(node).capacity(Long.MAX_VALUE));
        lab.pass(2_000);
        assertThat(send(List.of("m20"))).isEqualTo(20);
        assertEveryReplicaHas(names("m", 0, 21));
    }

    @Test
    void aStreamIsCreatedWhileAFollowersStreamDiskIsFull() {
        disk("c").capacity(0);
        create(stream());
        send(List.of("m0"));
        disk("c").capacity(Long.MAX_VALUE);
        lab.pass(2_000);
        assertEveryReplicaHas(List.of("m0"));
    }

    @Test
    void aPurgeMakesRoomOnAFollowersFullDisk() {
        create(stream());
        send(names("m", 0, 100));
        lab.pass(2_000);
        disk("c").capacity(storedBytes("c"));
        send(names("m", 100, 110));
        lab.pass(2_000);
        leader().purge(QUEUE);
        lab.pass(2_000);
        assertThat(send(List.of("later"))).isEqualTo(110);
        assertEveryReplicaHas(List.of("later"));
    }

    @Test
    void aReplicaWhoseStreamLogFailsStartsAgainAndLosesNothing() {
        create(stream());
        send(List.of("m0"));
        lab.pass(2_000);
        disk("c").failAt(disk("c").operations() + 1);
        send(names("m", 1, 10));
        lab.until("a failure", 5, () -> !lab.log.errors.isEmpty());
        send(names("m", 10, 20));
        lab.pass(3_000);
        assertThat(lab.log.errors).singleElement().asString().contains("starts again");
        lab.log.errors.clear();
        assertEveryReplicaHas(names("m", 0, 20));
    }

    @Test
    void aDeletedStreamFreesItsFilesAndItsNameBeginsAtZero() {
        create(stream());
        send(names("old", 0, 50));
        lab.cutPower("c");
        leader().delete(QUEUE);
        lab.pass(1_000);
        assertThat(storedBytes("b")).isLessThan(20_000);
        lab.queues("a").create(stream().build());
        assertThat(send(names("new", 0, 3))).isEqualTo(2);
        awaitSnapshots();
        lab.start("c");
        assertEveryReplicaHas(names("new", 0, 3));
        NODES.forEach(node -> assertThat(disk(node).folders()).hasSize(1));
    }

    @Test
    void aQueueBecomesAStreamOnEveryReplica() {
        create(QueueSpec.builder(QUEUE).replicas(3));
        leader().configure(stream().build());
        send(names("m", 0, 5));
        restartAll();
        assertEveryReplicaHas(names("m", 0, 5));
    }

    @Test
    void aRecoveredGroupGivesOtherMessagesTheOffsetsThatItsReplicaHadOnlyFetched() {
        create(stream());
        send(names("m", 0, 3));
        lab.pass(3_000);
        lab.stop("c");
        send(names("lost", 3, 900));
        awaitSnapshots();
        lab.launch("c", Duration.ZERO);
        for (int steps = 0; storedBytes("c") < 500_000; steps++) {
            assertThat(steps).isLessThan(100_000);
            lab.advance(Duration.ofNanos(100_000));
        }
        lab.cutPower("a");
        lab.cutPower("b");
        lab.pass(15_000);
        lab.node("c").repair().orElseThrow().recover();
        assertThat(send(names("m", 3, 6))).isEqualTo(5);
        assertThat(read()).isEqualTo(names("m", 0, 6));
    }
}
