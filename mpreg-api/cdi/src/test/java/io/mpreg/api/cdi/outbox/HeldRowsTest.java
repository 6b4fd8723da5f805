package io.mpreg.api.cdi.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.LogLines;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.spi.WorkflowFunctions;
import io.mpreg.api.transaction.DeferredOperation;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The rows beside those that the node refuses for the time being. */
@OnEachDatabase(standIns = false)
class HeldRowsTest extends OutboxFixture {

    HeldRowsTest(String product) {
        super(product);
    }

    private DeferredOperation start(String id) {
        return operations.call(RpcRequest.of(Command.of("pay", "pay")).requestId(id));
    }

    private void refuseStarts(int count) {
        IntStream.range(0, count).forEach(i -> node.refusals.put("w" + i, ErrorCode.UNAVAILABLE));
        writeAtOnce(table, IntStream.range(0, count).mapToObj(i -> start("w" + i)));
    }

    private void signal(String id) {
        write(
                table,
                operations.call(WorkflowFunctions.carrier(id, "paid", 1).requestId("to-" + id)));
    }

    /** Returns the number of rows that the node is offered while an action runs. */
    private int offered(Runnable action) {
        node.requests.clear();
        action.run();
        return node.requests.stream()
                .mapToInt(one -> Integer.parseInt(one.replace("deliver ", "")))
                .sum();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRefusedStartHoldsBackOnlyItsOwnSignals(boolean writtenBy040) throws Exception {
        refuseStarts(1);
        if (writtenBy040) {
            server.sql("UPDATE MPREG_OUTBOX SET DESTINATION = 'CALL'");
            asWrittenBy050(table);
        }
        drain(relay);
        signal("w0");
        signal("running");
        write(table, start("new"));

        drain(relay);
        node.refusals.clear();
        drainLater(relay);

        assertThat(node.delivered)
                .containsExactly("CALL to-running", "CALL new", "CALL w0", "CALL to-w0");
    }

    @Test
    void manyRefusedDestinationsHideNoRowAndAreTriedInTurn() {
        node.refusals.put("full", ErrorCode.LIMIT_REACHED);
        write(table, "full", 1);
        refuseStarts(900);
        drain(relay);
        write(table, start("new"));
        write(table, "q", 2);
        assertThat(offered(() -> drain(relay))).isEqualTo(2);

        signal("w600");
        assertThat(offered(() -> drainLater(relay))).isBetween(200, 310);
        node.refusals.remove("full");
        drainLater(relay);
        assertThat(node.delivered).containsExactly("CALL new", "q 2", "full 1");

        node.refusals.remove("w3");
        IntStream.range(0, 6).forEach(second -> drainLater(relay));
        assertThat(node.delivered).hasSize(4).contains("CALL w3");

        node.refusals.clear();
        IntStream.range(0, 3).forEach(second -> drainLater(relay));
        assertThat(List.copyOf(node.delivered))
                .hasSize(904)
                .doesNotHaveDuplicates()
                .containsSubsequence("CALL w600", "CALL to-w600");
    }

    @Test
    void commitsShareTheSearchesThatRefusedRowsMakeSlow() {
        refuseStarts(1);
        drain(relay);
        server.pool =
                () -> {
                    now.addAndGet(50);
                    return server.connect();
                };
        drain(relay);

        for (int i = 0; i < 3; i++) {
            write(table, "q", i);
            drain(relay);
        }

        assertThat(node.requests).containsExactly("deliver 1", "deliver 3");
    }

    @Test
    void slowRefusalsLeaveTimeForOtherRows() {
        node.refusals.put("full", ErrorCode.TIMED_OUT);
        writeAtOnce(table, "full", IntStream.range(0, OutboxTable.BATCH_ROWS));
        write(table, "q", 1);

        for (int batches = 0; batches < 3; batches++) {
            now.addAndGet(500);
            step(
                    relay,
                    (sender, batch) -> {
                        now.addAndGet(5000);
                        return deliver(sender, batch);
                    });
        }

        assertThat(node.delivered).containsExactly("q 1");
    }

    @Test
    void aStartWhoseIdIsTakenIsNotAdvisedToBeSentAgain() {
        node.refusals.put("w", ErrorCode.CONFLICT);
        write(table, start("w"));

        try (LogLines log = new LogLines("io.mpreg.api.cdi.outbox")) {
            drain(relay);

            assertThat(log.with("stays in MPREG_OUTBOX"))
                    .singleElement()
                    .asString()
                    .contains("another id")
                    .doesNotContain("send it again");
        }
    }
}
