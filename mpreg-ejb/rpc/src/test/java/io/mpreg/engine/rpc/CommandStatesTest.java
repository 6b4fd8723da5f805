package io.mpreg.engine.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.CommandStatus;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.rpc.RpcResult;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Single calls and graphs make the same transitions, and neither leaks when it ends early. */
class CommandStatesTest {

    private static final Command SLEEP = Command.of("a", "mpreg.sleep", 5000);

    private final RpcFixture fixture = new RpcFixture(1);

    private static RpcRequest request(Command command, boolean graph) {
        return RpcRequest.of(command).requestId("r").summary(graph);
    }

    @AfterEach
    void nothingLeaks() {
        assertThat(RpcProbe.openRequests(fixture.engine)).isZero();
        assertThat(fixture.time.pending()).isZero();
        assertThat(fixture.client.analytics())
                .isNotEmpty()
                .allMatch(report -> report.inFlight() == 0);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void cancellationWhileStarting(boolean graph) {
        for (String type : List.of("rpc.started", "rpc.command.started")) {
            fixture.onEvent =
                    event -> {
                        if (event.type().equals(type)) {
                            fixture.client.cancel("r");
                        }
                    };
            assertThat(fixture.run(request(SLEEP, graph)).outcomes().get("a").status())
                    .isEqualTo(CommandStatus.CANCELLED);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theEarlierTimeoutApplies(boolean graph) {
        Duration second = Duration.ofSeconds(1);
        assertTimesOut(
                request(SLEEP.timeout(second), graph).requestId("r1"), "command 'a' did not end");
        assertTimesOut(
                request(SLEEP, graph).timeout(second).requestId("r2"),
                "expired while the command ran");
    }

    private void assertTimesOut(RpcRequest request, String message) {
        CompletableFuture<RpcResult> result = fixture.start(request);
        fixture.advance(Duration.ofMillis(999));
        String id = request.requestId().orElseThrow();
        assertThat(fixture.client.progress(id + ":a").orElseThrow().runningMs()).isEqualTo(999);
        assertThat(fixture.client.progress(id + ":b")).isEmpty();
        fixture.advance(Duration.ofMillis(1));
        assertThat(result).isDone();
        assertThat(result.join().outcomes().get("a").error().orElseThrow().message())
                .contains(message);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anInternalErrorAbortsTheRequest(boolean graph) {
        for (String type : List.of("rpc.command.started", "rpc.command.completed")) {
            fixture.onEvent =
                    event -> {
                        if (event.type().equals(type)) {
                            throw new IllegalStateException("secret");
                        }
                    };
            assertThatThrownBy(() -> fixture.run(request(Command.of("a", "mpreg.echo", 1), graph)))
                    .hasMessageContaining("incident")
                    .hasMessageNotContaining("secret");
        }
    }
}
