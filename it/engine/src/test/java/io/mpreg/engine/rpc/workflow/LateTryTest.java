package io.mpreg.engine.rpc.workflow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.RpcClient;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.workflow.Retry;
import io.mpreg.engine.node.ThreadedNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A provider behind a connection books after its try has timed out and been repeated. */
@Tag("slow")
class LateTryTest {
    @Test
    void theUndoWaitsForIt(@TempDir Path data) {
        try (ThreadedNode node = ThreadedNode.withClients(data)) {
            List<String> effects = new CopyOnWriteArrayList<>();
            CompletableFuture<Boolean> database = new CompletableFuture<>();
            AtomicInteger tries = new AtomicInteger();
            RpcClient rpc = node.bridged.rpc();
            rpc.register(
                    FunctionSpec.named("book"),
                    call ->
                            (tries.getAndIncrement() > 0 || database.join())
                                    && effects.add("book"));
            rpc.register(FunctionSpec.named("unbook"), call -> effects.add("unbook"));
            String id =
                    rpc.submit(
                            RpcRequest.inOrder(
                                    Command.of("book", "book")
                                            .timeout(Duration.ofMillis(300))
                                            .retry(Retry.attempts(9).backoff(Duration.ofMillis(10)))
                                            .compensate("unbook"),
                                    Command.of("fail", "mpreg.fail")));
            try {
                awaitWaitingUndo(rpc, id);
            } finally {
                database.complete(true);
            }
            await().until(() -> rpc.result(id).isPresent());
            assertThat(effects).endsWith("book", "book", "unbook");
        }
    }

    @Test
    void theUndoWaitsForAClientThatHasLostItsConnection(@TempDir Path data) {
        try (ThreadedNode node = ThreadedNode.withClients(data)) {
            CompletableFuture<Boolean> begun = new CompletableFuture<>();
            RpcClient rpc = node.direct.rpc();
            node.bridged
                    .rpc()
                    .register(
                            FunctionSpec.named("book"),
                            call -> {
                                begun.complete(true);
                                return new CompletableFuture<>();
                            });
            rpc.register(FunctionSpec.named("unbook"), call -> true);
            String id =
                    rpc.submit(
                            RpcRequest.inOrder(
                                    Command.of("book", "book").compensate("unbook"),
                                    Command.of("fail", "mpreg.fail")));
            await().until(begun::isDone);

            node.bridged.close();
            rpc.register(FunctionSpec.named("book"), call -> true);

            awaitWaitingUndo(rpc, id);
        }
    }

    @Test
    void itsValueCountsIfTheStepCannotBeUndone(@TempDir Path data) {
        try (ThreadedNode node = ThreadedNode.withClients(data)) {
            CompletableFuture<Boolean> begun = new CompletableFuture<>();
            RpcClient rpc = node.bridged.rpc();
            rpc.register(
                    FunctionSpec.named("pay"),
                    call -> {
                        CompletableFuture<String> late = new CompletableFuture<>();
                        call.onCancel(() -> late.complete("paid"));
                        begun.complete(true);
                        return late;
                    });
            String id =
                    rpc.submit(
                            RpcRequest.inOrder(
                                    Command.of("book", "mpreg.echo", 1).compensate("mpreg.echo", 1),
                                    Command.of("pay", "pay")));
            await().until(begun::isDone);
            rpc.cancel(id);

            await().until(() -> rpc.result(id).isPresent());
            assertThat(rpc.result(id).orElseThrow().stepsDone()).containsExactly("pay");
        }
    }

    private static void awaitWaitingUndo(RpcClient rpc, String id) {
        await().until(
                        () ->
                                rpc.status(id)
                                        .orElseThrow()
                                        .step("book")
                                        .compensation()
                                        .orElseThrow()
                                        .error()
                                        .orElse("")
                                        .contains("may still run"));
    }
}
