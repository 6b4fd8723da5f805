package io.mpreg.engine.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.MpregRefusalException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.codec.ApplicationCodec;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.edition.Edition;
import io.mpreg.api.rpc.FunctionHandler;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.RpcClient;
import io.mpreg.api.rpc.RpcContext;
import io.mpreg.wire.rpc.UnreadableArguments;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Calls over HTTP at node a, of functions on node b. */
class FunctionCallTest extends RestFixture {
    private static final String CALL = "POST /functions/f/call ";

    @BeforeEach
    void twoNodes() {
        keys.put("mpreg.transport.secured", "true");
        start("a", "b");
        nodes.settle();
    }

    private void provide(FunctionHandler function) {
        var unused = nodes.client("b").rpc().register(FunctionSpec.named("f"), function);
    }

    @Test
    void argumentsAreDataAndKeepTheirText() {
        String argument = "{\"$ref\":\"call\",\"price\":1.10}";

        send(200, "POST /functions/mpreg.echos/call {'args':[" + argument + ",null]}");
        assertThat(last.body().text()).contains("\"value\":[" + argument + ",null]");
        assertThat(send(200, "POST /functions/mpreg.merge/call {'kwargs':{'n':1}}"))
                .containsEntry("value", Map.of("n", 1L));
    }

    @Test
    void theFunctionGetsTheUserTheTraceAndAStableKey() {
        List<RpcContext> calls = new ArrayList<>();
        provide(calls::add);
        String trace = "4bf92f3577b34da6a3ce929d0e0e4736";
        conditions =
                Map.of(
                        "traceparent",
                        "00-" + trace + "-00f067aa0ba902b7-01",
                        "Idempotency-Key",
                        "k");

        String id = send(200, CALL + "{'correlationId':'c'}").text("requestId");

        assertThat(send(200, CALL + "{'correlationId':'c'}"))
                .containsEntry("requestId", id)
                .containsEntry("correlationId", "c");
        assertThat(calls.get(0).principal()).contains("olga");
        assertThat(calls.get(0).idempotencyKey()).contains(id);
        assertThat(calls.get(0).headers().get("traceparent").orElseThrow()).contains(trace);
    }

    @Test
    void eachFailureHasItsStatus() {
        send(404, CALL + "{}");
        send(400, "POST /functions/a.*/call");
        provide(
                call ->
                        switch (call.<Integer>arg(0, Integer.class)) {
                            case 1 -> throw new MpregRefusalException("CardDeclined", "no credit");
                            case 2 -> throw new IllegalStateException("broken");
                            case 4 ->
                                    throw UnreadableArguments.of(
                                            MpregRequestException.field(
                                                    "args[0]", "it is no card"));
                            default -> new CompletableFuture<>();
                        });

        send(400, CALL + "{'args':[4]}");
        assertThat(send(422, CALL + "{'args':[1]}").row("details"))
                .containsEntry("errorType", "CardDeclined");
        assertThat(send(500, CALL + "{'args':[2]}")).containsEntry("code", "MPREG-1003");
        send(504, CALL + "{'args':[3],'timeoutMs':100}");
        TestConnection lost = startRequest(CALL + "{'args':[3],'timeoutMs':60000}");
        pass(100);
        nodes.kill("b");
        pass(30_000);
        assertThat(lost.status()).isEqualTo(503);
    }

    @Test
    void aPrivateFunctionIsRefusedAndNotOffered() {
        var edition =
                Codecs.inEdition(new ApplicationCodec.Unbound(Codecs.plain()), Edition.of("0.5"));
        RpcClient shop = nodes.node("b").client("shop", edition).rpc();
        var unused = shop.register(FunctionSpec.named("f"), call -> 1);
        unused = shop.register(FunctionSpec.named("g").exported(true), call -> 2);
        pass(500);

        send(403, CALL + "{}");
        send(200, "POST /functions/g/call {}");
        assertThat(column("/functions?hideOwn=true", "may"))
                .containsExactly(List.of(), List.of("call"));
    }

    @Test
    void waitingCallsLeaveRoomForOtherRequestsAndEndWithTheirClients() {
        provide(call -> new CompletableFuture<>());
        List<TestConnection> calls =
                Stream.generate(() -> startRequest(CALL + "{}"))
                        .limit(2 * Administration.MAX_REQUESTS)
                        .toList();
        pass(100);
        assertThat(calls).allMatch(TestConnection::isWaiting);
        assertThat(get("/calls?limit=1000").rows("items")).hasSameSizeAs(calls);

        calls.forEach(TestConnection::abandon);
        pass(100);

        assertThat(get("/calls").rows("items")).isEmpty();
        assertThat(calls).extracting(TestConnection::status).containsOnly(503);
    }
}
