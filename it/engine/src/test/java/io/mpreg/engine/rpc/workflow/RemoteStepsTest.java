package io.mpreg.engine.rpc.workflow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.FunctionHandler;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.RpcClient;
import io.mpreg.api.rpc.RpcContext;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.workflow.Retry;
import io.mpreg.api.workflow.WorkflowStatus;
import io.mpreg.engine.node.ThreadedNode;
import io.mpreg.wire.rpc.DeferringHandler;
import io.mpreg.wire.rpc.FunctionFailure;
import io.mpreg.wire.rpc.ReportedFailure;
import io.mpreg.wire.rpc.StepHandler;
import io.mpreg.wire.rpc.StepTry;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The terms of steps and the inquiries for a provider behind a connection. */
@Tag("slow")
class RemoteStepsTest {

    private final List<StepTry> tries = new CopyOnWriteArrayList<>();
    private final AtomicInteger calls = new AtomicInteger();
    private ThreadedNode node;
    private RpcClient starter;

    @BeforeEach
    void start(@TempDir Path data) {
        node = ThreadedNode.withClients(data);
        starter =
                node.client(
                                frame ->
                                        frame.replace(
                                                "\"op\":\"rpc.submit\"",
                                                "\"op\":\"rpc.submit\",\"undoOnPurpose\":true"))
                        .rpc();
    }

    @AfterEach
    void stop() {
        node.close();
    }

    private Object fail(RpcContext call) throws IOException {
        throw new IOException(call.function() + " " + calls.incrementAndGet());
    }

    private WorkflowStatus.Call step() {
        return starter.status("claim").orElseThrow().step("pay").call();
    }

    private void cancelAfterAFailure(FunctionHandler handler) {
        node.bridged.rpc().register(FunctionSpec.named("pay"), handler);
        starter.submit(
                RpcRequest.of(
                                Command.of("pay", "pay")
                                        .retry(
                                                Retry.attempts(2)
                                                        .backoff(Duration.ofHours(1))
                                                        .on(IOException.class)))
                        .requestId("claim"));
        await().until(() -> step().failures() == 1);
        starter.cancel("claim");
    }

    @Test
    void aProviderThatTakesStepsAnswersTheInquiry() {
        cancelAfterAFailure(
                StepHandler.of(
                        this::fail,
                        terms ->
                                call -> {
                                    tries.add(terms);
                                    if (terms.isInquiry()) {
                                        throw new ReportedFailure(
                                                new FunctionFailure(
                                                        FunctionFailure.Kind.REFUSAL,
                                                        "stored",
                                                        List.of("NoCover")));
                                    }
                                    return fail(call);
                                }));
        await().until(() -> starter.result("claim").isPresent());

        String run = tries.get(0).run();
        assertThat(tries)
                .containsExactly(
                        new StepTry(
                                run,
                                StepTry.Purpose.CALL,
                                List.of("java.io.IOException"),
                                tries.get(0).maxValueBytes()),
                        StepTry.inquiry(run));
        assertThat(tries.get(0).maxValueBytes()).isPositive();
        assertThat(step().error().orElseThrow()).contains("stored");
    }

    /** A function whose steps wait until the test lets them begin. */
    private final class Deferring implements StepHandler, DeferringHandler {
        final CompletableFuture<String> turn = new CompletableFuture<>();
        final AtomicInteger asked = new AtomicInteger();

        @Override
        public Optional<CompletionStage<?>> defer(RpcContext context, Optional<StepTry> terms) {
            return terms.map(any -> asked.incrementAndGet()).map(any -> turn);
        }

        @Override
        public Object step(RpcContext context, StepTry terms) {
            return calls.incrementAndGet();
        }

        @Override
        public Object invoke(RpcContext context) {
            return "called";
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aDeferredStepBeginsAfterItsTurnAndIsNotAskedAgain(boolean bridged) {
        Deferring function = new Deferring();
        (bridged ? node.bridged : node.direct).rpc().register(FunctionSpec.named("pay"), function);
        starter.submit(RpcRequest.of(Command.of("pay", "pay")).requestId("claim"));
        await().until(() -> function.asked.get() == 1);

        assertThat(starter.call("pay").as(String.class)).isEqualTo("called");
        assertThat(calls).hasValue(0);
        function.turn.complete("");

        await().until(() -> starter.result("claim").isPresent());
        assertThat(calls).hasValue(1);
        assertThat(function.asked).hasValue(1);
    }

    @Test
    void anyOtherProviderNeverGetsIt() {
        cancelAfterAFailure(this::fail);
        await().until(() -> step().stuck());

        assertThat(calls).hasValue(1);
    }
}
