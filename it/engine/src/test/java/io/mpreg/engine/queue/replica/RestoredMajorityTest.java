package io.mpreg.engine.queue.replica;

import static io.mpreg.engine.queue.replica.ReplicaSteps.QUEUE;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregClient;
import io.mpreg.api.Payload;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.WaitingMessage;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.Ref;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.stream.StreamMessage;
import io.mpreg.api.stream.StreamPosition;
import io.mpreg.api.topic.Publication;
import io.mpreg.concurrent.Futures;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Nodes b and c start from old copies and elect a leader, before the intact node a returns. */
@Tag("slow")
class RestoredMajorityTest {

    private final ReplicaSteps lab = new ReplicaSteps(1, Map.of("mpreg.queue.replicas", "3"));
    private final List<String> sent = new ArrayList<>();
    private final List<Runnable> copies = new ArrayList<>();
    private boolean stream;

    @AfterEach
    void stop() {
        lab.close();
    }

    private void create() {
        lab.start("a", "b", "c");
        QueueSpec.Builder queue = QueueSpec.builder(QUEUE);
        lab.queues("a").create((stream ? queue.retainTime(Duration.ofDays(1)) : queue).build());
        lab.lead("a");
        send("a", 5);
    }

    private void copy(String... nodes) {
        lab.pass(2_000);
        Stream.of(nodes).map(lab::copyFolder).forEach(copies::add);
    }

    private void cutAllPower() {
        lab.cutPower(lab.running().toArray(String[]::new));
    }

    private void startCopies() {
        cutAllPower();
        copies.forEach(Runnable::run);
        lab.start("b", "c").leader();
    }

    private CompletableFuture<?> send(String id) {
        String text = "order " + sent.size();
        sent.add(text);
        return lab.queues(id).sendAsync(QUEUE, QueueMessage.of(text)).toCompletableFuture();
    }

    private void send(String id, int count) {
        for (int i = 0; i < count; i++) {
            lab.await(send(id));
        }
    }

    private void bringBack(String... nodes) {
        lab.start(nodes).pass(25_000);
        lab.awaitHealth();
    }

    private void assertEveryGroupIsInUse() {
        lab.until(
                "the end of the imports",
                30,
                () ->
                        lab.replicas().groups().stream()
                                .noneMatch(group -> group.queues().isEmpty()));
    }

    private void assertEveryReplicaHasAllOnce() {
        for (String id : lab.group().nodes()) {
            lab.lead(id);
            Stream<Payload> stored =
                    stream
                            ? lab
                                    .queues(id)
                                    .read(QUEUE, StreamPosition.FIRST, 500)
                                    .messages()
                                    .stream()
                                    .map(StreamMessage::payload)
                            : lab.queues(id).browse(QUEUE, Integer.MAX_VALUE).stream()
                                    .map(WaitingMessage::payload);
            assertThat(stored.map(one -> one.text().replace("\"", "")).sorted().toList())
                    .as(id)
                    .isEqualTo(sent.stream().sorted().toList());
        }
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "in the log,                      false, 0, 10, 0,     20, 0",
        "one message,                     false, 0, 1,  3000,  0,  0",
        "in a term that is won again,     false, 1, 10, 0,     20, 0",
        "after four changes of leader,    false, 4, 10, 0,     20, 0",
        "in a snapshot within the log,    false, 0, 10, 31000, 20, 0",
        "in a snapshot beyond the log,    false, 0, 40, 31000, 5,  0",
        "below the leader's snapshot,     false, 0, 10, 0,     20, 45000",
        "of a stream,                     true,  0, 10, 0,     20, 0",
        "in the snapshots of a stream,    true,  1, 10, 31000, 20, 45000"
    })
    void messagesThatOnlyTheIntactNodeHasAreImported(
            String place,
            boolean retains,
            int elections,
            int lacking,
            int rest,
            int later,
            int absence) {
        stream = retains;
        restoreAndImport(elections, lacking, rest, later, absence);
        assertEveryGroupIsInUse();
    }

    private void restoreAndImport(int elections, int lacking, int rest, int later, int absence) {
        create();
        copy("b", "c");
        for (int i = 0; i < elections; i++) {
            lab.lead(lab.follower());
        }
        send("a", lacking);
        lab.pass(rest);
        startCopies();
        send("b", later);
        lab.pass(absence);
        bringBack("a");
        assertEveryReplicaHasAllOnce();
    }

    /* The stamps of the stores advance, but not the log of the queue's group. */
    private void workElsewhere(String id, int seconds) {
        for (int i = 0; i < seconds; i++) {
            lab.await(lab.queues(id).sendAsync("elsewhere", QueueMessage.of(i)));
            lab.pass(1_000);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"at once", "after a restart", "after its replacement"})
    void theLastCommitBeforeAPowerCutIsImported(String returns) {
        create();
        workElsewhere("a", 1);
        assertThat(lab.group().queues()).containsExactly(QUEUE);
        copy("b", "c");
        workElsewhere("a", 3);
        send("a", 1);
        startCopies();
        if (returns.equals("after a restart")) {
            workElsewhere("b", 10);
            cutAllPower();
            lab.start("b", "c").leader();
        } else if (returns.equals("after its replacement")) {
            lab.start("d").pass(5_000);
            lab.replicas().replace("a");
            lab.awaitHealth();
        }
        bringBack("a");
        assertEveryReplicaHasAllOnce();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void afterMoreElectionsThanALogRemembersOnlyARestoreCausesAnImport(boolean restored) {
        create();
        copy("b", "c");
        send("a", 10);
        lab.pass(3_000);
        if (!restored) {
            copies.clear();
        }
        startCopies();
        for (int i = 0; i < 72; i++) {
            Optional<String> next = Optional.of(lab.leader().equals("b") ? "c" : "b");
            lab.replicas().place(QUEUE, lab.group().nodes(), next);
            lab.until("the next leader", 30, () -> lab.group().leader().equals(next));
            lab.pass(1_100);
            send("b", 1);
        }
        lab.pass(45_000);
        bringBack("a");
        assertEveryReplicaHasAllOnce();
        assertThat(lab.log.warnings.stream().anyMatch(line -> line.contains("contradicts")))
                .isEqualTo(restored);
    }

    @Test
    void aNodeWithoutAVoteBringsACounterThatBothSidesHaveChanged() {
        create();
        lab.start("d").application("a").counters().increment("both");
        copy("b", "c");
        for (int i = 0; i < 30; i++) {
            lab.application("a").counters().increment("both");
        }
        lab.pass(3_000);
        startCopies();
        for (int i = 0; i < 60; i++) {
            lab.application("b").counters().increment("after");
        }
        lab.application("b").counters().increment("both");
        cutAllPower();
        lab.start("b", "c").leader();
        lab.start("d").pass(15_000);
        assertThat(lab.application("b").counters().increment("both")).isEqualTo(32);
    }

    @Test
    void theBacklogThatBothSidesHaveIsNotDoubled() {
        create();
        lab.await(Futures.forAll(Collections.nCopies(4_200, "a"), this::send));
        copy("b", "c");
        send("a", 10);
        startCopies();
        bringBack("a");
        assertThat(lab.queues("a").info(QUEUE).orElseThrow().stats().depth())
                .isEqualTo(sent.size());
    }

    @Test
    void theRestoredNodesAreImportedIfTheIntactOneWinsAnElection() {
        create();
        copy("b", "c");
        List.of("b", "c", "b", "a").forEach(lab::lead);
        send("a", 10);
        startCopies();
        send("b", 10);
        lab.pass(1_000);
        cutAllPower();
        lab.start("a", "b").pass(10_000);
        bringBack("c");
        assertEveryReplicaHasAllOnce();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aChangeOfMembersOnOneSideDeletesNoReplicaOfTheOther(boolean beforeRestore) {
        create();
        lab.start("d");
        copy("b", "c", "d");
        send("a", 10);
        if (beforeRestore) {
            lab.replicas().replace("b");
            lab.awaitHealth();
        }
        startCopies();
        lab.start("d");
        send("b", 10);
        if (!beforeRestore) {
            lab.replicas().replace("a");
            lab.awaitHealth();
        }
        bringBack("a");
        assertEveryReplicaHasAllOnce();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2, 5, 7, 20, 40})
    void aRemedyThatIsCutShortIsCompleted(int writes) {
        create();
        copy("b", "c");
        send("a", 10);
        startCopies();
        send("b", 5);
        lab.launch("a");
        AtomicBoolean dead = new AtomicBoolean();
        lab.disks()
                .replicas
                .get("a")
                .losePowerAfter(
                        writes,
                        () -> {
                            dead.set(true);
                            lab.network().kill("a");
                        });
        lab.until("the power cut", 60, dead::get);
        lab.cutPower("a");
        bringBack("a");
        assertEveryReplicaHasAllOnce();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 45_000})
    void aReplicaThatIsBehindWithAnUncommittedTailJustCatchesUp(int absence) {
        create();
        lab.dropRequests("never confirmed", () -> true);
        var unused = lab.queues("a").sendAsync(QUEUE, QueueMessage.of("never confirmed"));
        lab.pass(1_500);
        lab.cutPower("a");
        lab.leader();
        send("b", 10);
        lab.pass(absence);
        bringBack("a");
        assertEveryReplicaHasAllOnce();
        assertThat(lab.log.warnings).noneMatch(line -> line.contains("contradicts"));
    }

    private RpcRequest order(String id) {
        return RpcRequest.of(Command.of("step", "ship", Ref.event(id).within(Duration.ofDays(1))))
                .requestId(id);
    }

    private void ship(String node, List<String> calls, String... ids) {
        MpregClient client = lab.application(node);
        var function =
                client.rpc()
                        .register(
                                FunctionSpec.named("ship"),
                                call -> calls.add(call.arg(0, String.class)));
        for (String id : ids) {
            lab.await(
                    client.topics()
                            .publishAsync(
                                    Publication.on(id)
                                            .payload(id)
                                            .guarantee(Guarantee.AT_LEAST_ONCE)));
        }
        lab.pass(3_000);
        function.close();
    }

    @Test
    void aWorkflowThatHasEndedOnEitherSideDoesNotRunAgain() {
        create();
        String[] ids = {"before", "meanwhile", "after"};
        List<String> calls = new ArrayList<>();
        Stream.of(ids).forEach(id -> lab.await(lab.application("a").rpc().submitAsync(order(id))));
        copy("b", "c");
        ship("a", calls, "before");
        startCopies();
        lab.pass(5_000);
        ship("b", calls, "meanwhile");
        bringBack("a");
        ship("b", calls, ids);
        assertThat(calls).containsExactly(ids);
        assertEveryGroupIsInUse();
        for (String id : ids) {
            assertThat(lab.blocking(() -> lab.application("c").rpc().result(id))).isPresent();
        }
    }

    @Test
    void twoIntactReplicasOfFiveAreImportedOnce() {
        lab.start("a", "b", "c", "d", "e");
        lab.queues("a").create(QueueSpec.builder(QUEUE).replicas(5).build());
        send("a", 5);
        copy("b", "c", "d");
        send("a", 10);
        cutAllPower();
        copies.forEach(Runnable::run);
        lab.start("b", "c", "d").leader();
        send("b", 5);
        bringBack("a", "e");
        assertEveryReplicaHasAllOnce();
    }

    @Test
    void aPairImportsTheFolderThatIsFoundAfterBothNodesWereRestored() {
        lab.formPair();
        send("a", 5);
        copy("a", "b");
        send("a", 10);
        cutAllPower();
        Runnable intact = lab.copyFolder("a");
        copies.forEach(Runnable::run);
        lab.start("a", "b").awaitPair();
        send("b", 5);
        lab.cutPower("a");
        lab.pass(5_000);
        intact.run();
        bringBack("a");
        assertEveryGroupIsInUse();
        lab.awaitPair();
        lab.cutPower("a");
        send("b", 1);
        assertThat(lab.queues("b").browse(QUEUE, 100)).hasSameSizeAs(sent);
    }

    private long fence(String id) {
        try (var lock = lab.application(id).locks().tryAcquire("stock").orElseThrow()) {
            return lock.fence();
        }
    }

    /* Node d is no voter, and has only a copy of the registry. */
    @ParameterizedTest
    @CsvSource({"a, 1", "a, 60", "d, 1", "d, 60"})
    void countersAndFencesGoOnFromTheHigherSide(String intact, int later) {
        create();
        lab.start("d");
        copy("b", "c");
        long highest = 0;
        for (int i = 0; i < 10; i++) {
            highest = fence("a");
            lab.application("a").counters().increment("before");
        }
        lab.pass(intact.equals("a") ? 0 : 500);
        startCopies();
        for (int i = 0; i < later; i++) {
            lab.application("b").counters().increment("after");
        }
        lab.start(intact).pass(15_000);
        assertThat(lab.application("b").counters().increment("before")).isEqualTo(11);
        assertThat(lab.application("b").counters().increment("after")).isEqualTo(later + 1);
        assertThat(fence("b")).isGreaterThan(highest);
    }
}
