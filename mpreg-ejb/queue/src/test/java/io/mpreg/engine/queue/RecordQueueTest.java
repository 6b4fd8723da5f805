package io.mpreg.engine.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Headers;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.Refusal;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.gate.Gate;
import io.mpreg.engine.gate.GateSettings;
import io.mpreg.engine.journal.SimJournal;
import io.mpreg.engine.queue.spi.client.NodeQueueClient;
import io.mpreg.engine.queue.spi.client.RecordQueue;
import io.mpreg.engine.queue.spi.client.RecordQueue.Item;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** A queue of records in the node's own journal. */
class RecordQueueTest {

    private static final String QUEUE = "mpreg.rpc.calls";

    private final QueueFixture world = new QueueFixture();
    private final SimJournal journal = new SimJournal(world.platform);

    RecordQueueTest() {
        world.start(journal.store());
        client(Caller.NODE).create(QueueSpec.named(QUEUE));
    }

    private NodeQueueClient client(Caller caller) {
        return world.engine.client(
                new ClientContext(
                        caller,
                        new QueueFixture.Texts(),
                        new Gate(GateSettings.defaults()),
                        world.tasks::add));
    }

    private RecordQueue records() {
        return client(Caller.NODE).records(QUEUE).orElseThrow();
    }

    private Item item(String text) {
        return new Item(world.ulids.next(), Headers.of("kind", "step"), Payload.json(text));
    }

    private <T> T await(CompletableFuture<T> write) {
        journal.work();
        assertThat(write).isDone();
        return write.join();
    }

    private long append(String text) {
        return await(records().append(item(text)));
    }

    private List<String> afterPowerLoss() {
        journal.losePower(new Random(3));
        world.start(journal.store());
        return Arrays.stream(records().recovered())
                .mapToObj(ref -> records().read(ref).payload().text())
                .toList();
    }

    private static void assertFails(ErrorCode code, CompletableFuture<?> write) {
        assertThat(write).isCompletedExceptionally();
        assertThatThrownBy(write::join)
                .cause()
                .isInstanceOfSatisfying(
                        MpregException.class, e -> assertThat(e.code()).isEqualTo(code));
    }

    @Test
    void onlyTheNodeGetsRecordsAndOnlyOfTheirQueues() {
        world.client.create(QueueSpec.named("q"));

        assertThat(records()).isSameAs(records());
        assertThat(client(Caller.local("app")).records(QUEUE)).isEmpty();
        assertThat(client(Caller.NODE).records("q")).isEmpty();
        assertThat(client(Caller.NODE).records("mpreg.rpc.replicated.calls")).isEmpty();
    }

    @Test
    void referencesAndTheOrderOutlastCompactionAndASecondRemoval() {
        Item first = item("first");
        long kept = await(records().append(first));
        long removed = append("removed");
        for (int i = 0; i < 100; i++) {
            await(records().remove(append("x".repeat(4_000))));
            if (i == 50) {
                append("second");
            }
        }

        assertThat(journal.status().moved()).isPositive();
        assertThat(records().read(kept)).isEqualTo(first);
        await(records().remove(removed));
        await(records().remove(removed));
        assertThat(afterPowerLoss()).containsExactly("first", "second");
        assertThatThrownBy(records()::recovered).isInstanceOf(MpregException.class);
    }

    @Test
    void aCrashLeavesAPrefixOfTheWrites() {
        for (int operations = 0; operations < 8; operations++) {
            long one = append("one");
            long two = append("two");
            journal.crashAfter(operations);
            var unused = records().remove(one);
            unused = records().remove(two);
            unused = records().append(item("three"));
            journal.work();

            List<String> found = afterPowerLoss();
            assertThat(String.join(" ", found)).isIn("one two", "two", "", "three");
            world.engine.close();
            world.start(journal.store());
            Arrays.stream(records().recovered()).forEach(ref -> await(records().remove(ref)));
        }
    }

    @Test
    void theMessagesOfAReleaseAreRecordsButItsDeadLettersAreNot() {
        NodeQueueClient node = client(Caller.NODE);
        List.of("dead", "retried", "waiting").forEach(text -> node.send(QUEUE, text));
        QueueFixture.Inbox inbox = new QueueFixture.Inbox();
        inbox.on(node, ConsumerSpec.of(QUEUE));
        world.runAll();
        inbox.all.get(0).nack(Refusal.deadLetter("no request"));
        inbox.all.get(1).nack(Refusal.delay(Duration.ofMinutes(1), "no provider"));
        journal.work();

        assertThat(afterPowerLoss()).containsExactly("\"retried\"", "\"waiting\"");
        assertThat(client(Caller.NODE).browse(QUEUE, 10)).isEmpty();
        assertThat(client(Caller.NODE).deadLetters(QUEUE, 10)).hasSize(1);
    }

    @Test
    void operatorsSeeTheReportedDepthWithoutAnAge() {
        append("one");
        records().reportDepth(() -> 7);
        client(Caller.NODE).configure(QueueSpec.builder(QUEUE).maxDepth(1).build());
        append("beyond the depth, which the user enforces");
        world.passMillis(60_000);

        assertThat(client(Caller.NODE).info(QUEUE).orElseThrow().stats().depth()).isEqualTo(7);
        assertThat(world.engine.gauges().get(QUEUE).ready()).isEqualTo(7);
        assertThat(world.engine.gauges().get(QUEUE).oldestMs()).isZero();
    }

    @Test
    void theLargestRecordFitsBesideItsHeaders() {
        int most = (int) records().maxBytes();
        Headers headers = Headers.of("h", "v".repeat(4_095));

        long ref =
                await(
                        records()
                                .append(
                                        new Item(
                                                world.ulids.next(),
                                                headers,
                                                Payload.json("x".repeat(most)))));

        assertThat(records().read(ref).payload().size()).isEqualTo(most);
        assertFails(ErrorCode.PAYLOAD_TOO_LARGE, records().append(item("x".repeat(most + 1))));
    }

    @Test
    void aFullDiskRefusesAppendsUntilRecordsAreRemoved() {
        journal.files(8);
        List<Long> refs = new ArrayList<>();
        CompletableFuture<Long> last = records().append(item("first"));
        while (!last.isCompletedExceptionally()) {
            refs.add(await(last));
            last = records().append(item("x".repeat(4_000)));
        }

        assertFails(ErrorCode.STORAGE_FULL, last);
        refs.forEach(ref -> await(records().remove(ref)));
        append("again");
        assertThat(afterPowerLoss()).containsExactly("again");
    }

    @Test
    void aDeletionEndsThePeriodAndItsRecords() {
        RecordQueue old = records();
        long ref = append("one");

        client(Caller.NODE).delete(QUEUE);
        client(Caller.NODE).create(QueueSpec.named(QUEUE));

        assertThat(old.isCurrent()).isFalse();
        assertFails(ErrorCode.UNAVAILABLE, old.append(item("late")));
        assertFails(ErrorCode.UNAVAILABLE, old.remove(ref));
        assertThatThrownBy(() -> old.read(ref)).hasMessageContaining("no longer serves");
        append("two");
        assertThat(afterPowerLoss()).containsExactly("two");
    }
}
