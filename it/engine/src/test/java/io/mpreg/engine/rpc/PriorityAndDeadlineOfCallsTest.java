package io.mpreg.engine.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Priority;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.CommandStatus;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.rpc.RpcResult;
import io.mpreg.engine.session.SessionNode;
import io.mpreg.engine.session.WireClient;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** The priority and deadline of a request take effect. */
class PriorityAndDeadlineOfCallsTest {

    private final RpcFixture fixture = new RpcFixture(1);

    @Test
    void theMostUrgentCallThatWaitsGoesFirst() {
        List<String> order = new ArrayList<>();
        List<CompletableFuture<Object>> ends = new ArrayList<>();
        fixture.client.register(
                FunctionSpec.named("one").concurrency(1),
                call -> {
                    order.add(call.arg(0, String.class));
                    CompletableFuture<Object> end = new CompletableFuture<>();
                    ends.add(end);
                    return end;
                });
        fixture.start(RpcRequest.of(Command.of("a", "one", "first")));
        for (Priority priority :
                List.of(Priority.BULK, Priority.NORMAL, Priority.CRITICAL, Priority.NORMAL)) {
            RpcRequest request = RpcRequest.of(Command.of("a", "one", priority.name()));
            // A summary makes the request a graph, so both kinds of request are covered.
            fixture.start(request.priority(priority).summary(priority != Priority.NORMAL));
        }
        for (int i = 0; i < 5; i++) {
            ends.get(i).complete(1);
            fixture.advance(Duration.ZERO);
        }
        assertThat(order).containsExactly("first", "CRITICAL", "NORMAL", "NORMAL", "BULK");
    }

    @Test
    void aCallEndsAtItsDeadline() {
        fixture.client.register(FunctionSpec.named("slow"), call -> new CompletableFuture<>());
        Instant deadline = Instant.ofEpochMilli(fixture.time.millis()).plusSeconds(2);
        CompletableFuture<RpcResult> result =
                fixture.start(RpcRequest.of(Command.of("a", "slow")).deadline(deadline));
        fixture.advance(Duration.ofMillis(1_999));
        assertThat(result).isNotDone();
        fixture.advance(Duration.ofMillis(1));
        assertThat(result.join().outcomes().get("a").status()).isEqualTo(CommandStatus.TIMED_OUT);
    }

    @Test
    void priorityAndDeadlineWorkOverTheWire() {
        SessionNode node = new SessionNode();
        WireClient client = node.connect();
        List<Map<String, Object>> commands = List.of(Map.of("name", "a", "function", "mpreg.node"));
        assertThat(client.error("rpc.call", "commands", commands, "priority", "soon"))
                .isEqualTo("MPREG-1400");
        assertThat(client.error("rpc.call", "commands", commands, "deadline", "soon"))
                .isEqualTo("MPREG-1400");
        assertThat(client.error("rpc.call", "commands", commands, "deadline", "1969-01-01T00:00Z"))
                .isEqualTo("MPREG-1004");
        client.ok(
                "rpc.call",
                "commands",
                commands,
                "deadline",
                "2100-01-01T00:00Z",
                "priority",
                "high");
    }
}
