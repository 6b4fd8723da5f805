package io.mpreg.engine.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.CommandStatus;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.RpcClient;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.rpc.RpcResult;
import io.mpreg.api.workflow.WorkflowState;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Nodes finish the durable requests of a cluster of version 0.2.0, and find its results. The
 * archive must never be regenerated. Node a has the requests {@code own-…}, and all nodes have
 * {@code replicated-…}, each with a command {@code r}:
 *
 * <pre>
 * finished   has the result 42
 * failed     has failed with "no stock"
 * cancelled  has its result; the replicated request is still in its queue
 * waiting    has found no function "absent" several times
 * running    was calling "slow" with the 7 of an earlier command
 * event      was waiting for the topic "approved"
 * </pre>
 */
@Tag("slow")
class ReleasedRequestsTest {

    private static final Instant WRITTEN = Instant.parse("2026-01-01T00:00:10Z");
    private static final List<String> ALL = List.of("a", "b", "c");
    private static final List<String> STORES = List.of("own-", "replicated-");

    private final List<String> runs = new CopyOnWriteArrayList<>();
    private NodesOnFiles nodes;

    @BeforeEach
    void start(@TempDir Path data) throws IOException {
        nodes = new NodesOnFiles(data, WRITTEN.plus(Duration.ofMinutes(2)));
        nodes.unpack("/requests-0.2.0.zip", ALL);
        nodes.startAll(ALL);
    }

    @AfterEach
    void stop() {
        nodes.close();
    }

    private RpcClient rpc() {
        return nodes.client("c").rpc();
    }

    private <T> T ask(Supplier<T> question) {
        try {
            return nodes.call(question);
        } catch (CompletionException e) {
            throw new AssertionError(e.getCause());
        }
    }

    private RpcResult result(String id) {
        Supplier<Optional<RpcResult>> lookup = () -> rpc().result(id);
        nodes.eventually(() -> assertThat(ask(lookup)).as(id).isPresent());
        return ask(lookup).orElseThrow();
    }

    private void expectReleasedResults() {
        for (String store : STORES) {
            RpcResult finished = result(store + "finished");
            assertThat(finished.result("r")).hasToString("42");
            assertThat(finished.correlationId()).isEqualTo("trace-" + store + "finished");
            assertThat(finished.state()).isEqualTo(WorkflowState.SUCCEEDED);
            assertThat(result(store + "failed").state()).isEqualTo(WorkflowState.FAILED);
            assertThatThrownBy(() -> result(store + "failed").result("r"))
                    .hasMessageContaining("no stock");
            assertThat(result(store + "cancelled").state()).isEqualTo(WorkflowState.CANCELLED);
        }
    }

    @Test
    void resultsAreFoundAndOpenRequestsFinish() {
        for (String function : List.of("absent", "slow")) {
            rpc().register(
                            FunctionSpec.named(function),
                            call -> {
                                runs.add(call.idempotencyKey());
                                return call.arg(0, Integer.class);
                            });
        }

        expectReleasedResults();
        for (String store : STORES) {
            assertThat(result(store + "waiting").result("r")).hasToString("5");
            assertThat(result(store + "running").result("r")).hasToString("7");
            assertThat(result(store + "event").outcomes().get("r").status())
                    .as("its 30 s count from the submission")
                    .isEqualTo(CommandStatus.TIMED_OUT);
        }
        nodes.eventually(
                () ->
                        assertThat(ask(() -> nodes.client("a").queues().list()))
                                .filteredOn(queue -> queue.startsWith("mpreg.rpc."))
                                .containsExactly("mpreg.rpc.calls", "mpreg.rpc.replicated.calls"));

        ALL.forEach(nodes::kill);
        nodes.startAll(ALL);
        expectReleasedResults();
        assertThat(result("replicated-running").result("r")).hasToString("7");
        assertThat(runs)
                .containsExactlyInAnyOrder(
                        "own-waiting:r",
                        "own-running:r",
                        "replicated-waiting:r",
                        "replicated-running:r");
    }

    @Test
    void aRepeatedRequestIsRecognised() {
        result("own-finished");
        RpcClient rpc = nodes.client("a").rpc();
        RpcRequest same =
                RpcRequest.of(Command.of("r", "mpreg.add", 40, 2))
                        .requestId("own-finished")
                        .correlationId("trace-own-finished");

        assertThat(ask(() -> rpc.submit(same))).isEqualTo("own-finished");
        assertThatThrownBy(() -> nodes.call(() -> rpc.submit(same.requestId("own-waiting"))))
                .hasMessageContaining("another workflow");
    }
}
