package io.mpreg.engine.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.MpregException;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.wire.transaction.DeliveryStamp;
import io.mpreg.wire.transaction.RelayClient;
import io.mpreg.wire.transaction.RowDelivery;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The stamps of outbox rows in the journal of one node. */
class RelayedRowsCrashTest {

    private static Map<Ulid, MpregException> relay(
            CrashableNode node,
            long number,
            long settled,
            boolean takenOver,
            List<DeferredOperation> rows) {
        DeliveryStamp stamp = new DeliveryStamp(17, number, settled, 0, 0);
        return ((RelayClient) node.transactions)
                .relay(new RowDelivery(stamp, rows, Map.of(), takenOver));
    }

    private static void relay(
            CrashableNode node, long number, long settled, List<DeferredOperation> rows) {
        for (MpregException refusal : relay(node, number, settled, false, rows).values()) {
            throw refusal;
        }
    }

    private static List<String> consume(CrashableNode node) {
        List<String> got = new ArrayList<>();
        node.client
                .queues()
                .<String>consume(
                        ConsumerSpec.of("q").autoAck(true),
                        String.class,
                        one -> got.add(one.body()));
        node.advance(2);
        return got;
    }

    @ParameterizedTest
    @CsvSource({"false, 0", "false, 1", "false, 2", "true, 0", "true, 1"})
    void rowsThatACrashHasCutOffComeOnceEvenIfTheOthersAreConsumedFirst(boolean stream, int seed) {
        for (int after = 0, confirmed = 0; confirmed != Integer.MAX_VALUE; after++) {
            CrashableNode node = new CrashableNode();
            QueueSpec.Builder spec = QueueSpec.builder("q");
            node.client
                    .queues()
                    .create((stream ? spec.retainTime(Duration.ofDays(1)) : spec).build());
            consume(node);
            node.restart();
            List<DeferredOperation> rows =
                    IntStream.range(0, 6).mapToObj(i -> node.send("q", "" + i)).toList();
            confirmed =
                    TransactionCrashTest.crash(
                            node,
                            after,
                            seed,
                            () -> relay(node, 1, 0, rows.subList(0, 3)),
                            () -> relay(node, 2, 0, rows.subList(3, 6)));
            List<String> got = consume(node);
            node.restart();

            relay(node, 3, 0, rows);
            got.addAll(consume(node));
            assertThat(got).as("after %d", after).containsExactly("0", "1", "2", "3", "4", "5");
        }
    }

    @Test
    void settledRowsAndDeletedQueuesLeaveTheJournal() {
        CrashableNode node = new CrashableNode();
        node.client.queues().create(QueueSpec.named("other"));
        long empty = node.disk.status().liveRecords();
        node.client.queues().create(QueueSpec.named("q"));
        consume(node);
        for (int number = 1; number <= 300; number++) {
            relay(node, number, Math.max(0, number - 3), List.of(node.send("q", "row")));
            node.settle();
        }
        node.advance(2);
        assertThat(node.disk.status().liveRecords()).isBetween(empty + 3, empty + 6);

        node.client.queues().delete("q");
        node.advance(2);
        assertThat(node.disk.status().liveRecords()).isEqualTo(empty);
    }

    @Test
    void aNodeThatIsAloneTakesOverEarlyOnlyFromASourceThatItHasSeen() {
        CrashableNode node = new CrashableNode();
        DeferredOperation row = node.send("q", "row");
        assertThat(relay(node, 1, 0, true, List.of(row)).get(row.id()))
                .matches(RowDelivery::isTooEarly);

        relay(node, 2, 0, List.of(node.send("q", "own")));
        assertThat(relay(node, 3, 0, true, List.of(row))).isEmpty();
    }
}
