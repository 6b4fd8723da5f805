package io.mpreg.engine.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.MpregClient;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.wire.monitor.OutboxBacklog;
import io.mpreg.wire.monitor.OutboxBacklog.Row;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A cancellation over REST, whose workflow may be in the outbox of an application at another node.
 */
@Tag("slow")
class CancelBehindOutboxesTest extends RestFixture {
    private static final String CANCEL = "POST /workflows/w/cancel";

    private MpregClient shop;

    @BeforeEach
    void cluster() {
        start("a", "b", "c");
        nodes.settle();
        shop = nodes.node("b").client("shop", Codecs.plain());
        report();
        pass(1_000);
    }

    private void report(Row... rows) {
        ((OutboxBacklog.Receiver) shop.monitor())
                .backlog(new OutboxBacklog("shop", 0, List.of(rows), false));
    }

    private void inTwoSeconds(Runnable action) {
        nodes.platform("b").timers().schedule(Duration.ofSeconds(2), action);
    }

    @Test
    void itMeetsAStartThatNoReportHasShown() {
        RpcRequest order =
                RpcRequest.of(Command.of("ship", "mpreg.echo", 1).delay(Duration.ofSeconds(1)))
                        .requestId("w");
        inTwoSeconds(() -> shop.rpc().submitAsync(order));

        send(200, CANCEL);

        pass(5_000);
        assertThat(get("/workflows/w").toString())
                .contains("CANCELLED")
                .doesNotContain("SUCCEEDED");
    }

    @Test
    void aWorkflowIsUnknownOnceTheOutboxHasReportedNoRowForIt() {
        inTwoSeconds(() -> report(new Row("CALL other", 5_000)));

        send(404, CANCEL);
    }

    @Test
    void itFailsWhileTheOutboxKeepsARow() {
        inTwoSeconds(() -> report(new Row("CALL w", 5_000)));

        assertThat(send(503, CANCEL).toString()).contains("outbox of application 'shop'");
    }
}
