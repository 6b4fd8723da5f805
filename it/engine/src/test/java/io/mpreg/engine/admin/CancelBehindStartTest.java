package io.mpreg.engine.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregUnavailableException;
import io.mpreg.api.Ulid;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.spi.WorkflowFunctions;
import io.mpreg.api.transaction.DeferredOperations;
import io.mpreg.engine.rpc.ScriptedOutbox;
import io.mpreg.wire.monitor.OutboxBacklog;
import io.mpreg.wire.monitor.OutboxBacklog.Row;
import java.time.Clock;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A cancellation at one node, while the start of its workflow is on its way to another. */
@Tag("slow")
class CancelBehindStartTest extends RestFixture {
    private static final String CANCEL = "POST /workflows/w/cancel";
    private static final RpcRequest ORDER =
            RpcRequest.of(Command.of("ship", "mpreg.echo", 1).delay(Duration.ofSeconds(1)))
                    .requestId("w");

    private final Set<String> rows = new HashSet<>();
    private MpregClient shop;
    private OutboxBacklog.Receiver node;

    @BeforeEach
    void cluster() {
        keys.put("mpreg.rpc.durable-time", "1m");
        start("a", "b", "c");
        nodes.settle();
        shop = nodes.node("b").client("shop", Codecs.plain());
        node = (OutboxBacklog.Receiver) shop.monitor();
    }

    private void report() {
        node.backlog(new OutboxBacklog("shop", 0, List.of(), false, true, false));
        ScriptedOutbox.poll(node, "shop", rows);
        pass(1_000);
    }

    private void inTwoSeconds(Runnable action) {
        nodes.platform("b").timers().schedule(Duration.ofSeconds(2), action);
    }

    private boolean cancel() {
        return nodes.blocking(
                () -> nodes.node("a").client("desk", Codecs.plain()).rpc().cancel("w"));
    }

    private void assertCancelled() {
        pass(5_000);
        assertThat(get("/workflows/w").toString())
                .contains("CANCELLED")
                .doesNotContain("SUCCEEDED");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void itMeetsAStartThatNoReportHasShown(boolean rest) {
        report();
        rows.add("START w");
        inTwoSeconds(() -> shop.rpc().submitAsync(ORDER).thenRun(rows::clear));

        if (rest) {
            send(200, CANCEL);
        } else {
            assertThat(cancel()).isTrue();
        }
        assertCancelled();
    }

    @Test
    void itOutlastsTheSilenceOfAMember() {
        report();
        rows.add("START w");
        nodes.network().isolate("c");
        nodes.platform("b")
                .timers()
                .schedule(
                        Duration.ofSeconds(8),
                        () -> shop.rpc().submitAsync(ORDER).thenRun(rows::clear));

        send(200, CANCEL);
        assertCancelled();
    }

    @Test
    void aWorkflowIsUnknownWithoutAFurtherReport() {
        report();
        rows.add("START other");
        assertThat(cancel()).isFalse();
        send(404, CANCEL);
    }

    @Test
    void itFailsWhileTheOutboxKeepsTheStart() {
        report();
        rows.add("START w");
        assertThat(send(503, CANCEL).toString()).contains("outbox of application 'shop'");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aKeptCancellationExpiresOnlyWithoutAStartInTheOutbox(boolean inOutbox) {
        rows.add(inOutbox ? "START w" : "START other");
        nodes.blocking(() -> shop.rpc().submit(WorkflowFunctions.cancellation("w")));
        for (int reports = 0; reports < 60; reports++) {
            report();
            pass(4_000);
        }

        nodes.blocking(() -> shop.rpc().submit(ORDER));
        pass(5_000);
        assertThat(get("/workflows/w").toString()).contains(inOutbox ? "CANCELLED" : "SUCCEEDED");
    }

    @Test
    void aSilentOutboxCountsForAnHour() {
        report();
        pass(20_000);
        assertThatThrownBy(this::cancel)
                .cause()
                .isInstanceOf(MpregUnavailableException.class)
                .hasMessageContaining("which does not report");
        pass(Duration.ofHours(1).toMillis());
        assertThat(cancel()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theLastListCountsForAnOlderJarOrAfterAStop(boolean stopped) {
        node.backlog(new OutboxBacklog("shop", 0, List.of(new Row("CALL other", 0)), stopped));
        pass(1_000);
        assertThat(cancel()).isFalse();

        node.backlog(new OutboxBacklog("shop", 0, List.of(new Row("CALL w", 0)), stopped));
        pass(1_000);
        assertThatThrownBy(this::cancel).cause().isInstanceOf(MpregUnavailableException.class);
    }

    @Test
    void itFailsWhileATransactionWithTheStartIsUndecided() {
        DeferredOperations operations = new DeferredOperations(Codecs.plain(), Clock.systemUTC());
        Ulid id = operations.nextId();
        nodes.blocking(
                () -> {
                    shop.transactions().prepare(id, List.of(operations.call(ORDER)));
                    return id;
                });

        assertThatThrownBy(this::cancel)
                .cause()
                .isInstanceOf(MpregUnavailableException.class)
                .hasMessageContaining("a transaction at node 'b'");
        nodes.blocking(() -> shop.transactions().commit(id));
        assertThat(cancel()).isTrue();
        assertCancelled();
    }
}
