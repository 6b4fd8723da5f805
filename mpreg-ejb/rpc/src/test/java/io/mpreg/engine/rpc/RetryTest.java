package io.mpreg.engine.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.MpregRefusalException;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.Ref;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.rpc.RpcResult;
import io.mpreg.api.workflow.Retry;
import io.mpreg.api.workflow.WorkflowState;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Retries and delays in requests that are not stored. */
class RetryTest {

    private final RpcFixture fixture = new RpcFixture(3);
    private final ArrayDeque<Exception> failures = new ArrayDeque<>();
    private int runs;

    RetryTest() {
        fixture.client.register(
                FunctionSpec.named("flaky"),
                call -> {
                    runs++;
                    if (!failures.isEmpty()) {
                        throw failures.remove();
                    }
                    return runs;
                });
    }

    private RpcResult run(Retry rule, Exception... thrown) {
        runs = 0;
        failures.clear();
        failures.addAll(List.of(thrown));
        CompletableFuture<RpcResult> result =
                fixture.start(
                        RpcRequest.of(
                                Command.of("a", "flaky").retry(rule),
                                Command.of("b", "mpreg.add", Ref.to("a"), 1)));
        for (int i = 0; i < 100 && !result.isDone(); i++) {
            fixture.advance(Duration.ofMillis(100));
        }
        assertThat(result).isDone();
        return result.join();
    }

    @Test
    void dependantsGetTheValueOfTheTryThatSucceeds() {
        RpcResult result = run(Retry.attempts(3), new IOException(), new IOException());

        assertThat(result.result("b")).hasToString("4");
        assertThat(result.outcomes().get("a").attempt()).isEqualTo(3);
        assertThat(result.outcomes().get("a").waitedMs()).as("100 and 200 ms").isEqualTo(300);
        assertThat(fixture.events).noneMatch(event -> event.type().equals("rpc.command.failed"));
    }

    @Test
    void theLastFailureIsTheOutcome() {
        RpcResult result =
                run(Retry.attempts(2), new IOException("first"), new IOException("second"));

        assertThat(result.outcomes().get("a").error().orElseThrow().message()).isEqualTo("second");
        assertThat(result.outcomes().get("b").skippedBecause()).contains("a");
        assertThat(result.state()).isEqualTo(WorkflowState.FAILED);
    }

    @Test
    void onlyTheNamedTypesAndTheirSubtypesAreTriedAgain() {
        assertThat(
                        run(Retry.attempts(2).on(IOException.class), new FileNotFoundException())
                                .succeeded())
                .isTrue();
        assertThat(run(Retry.attempts(2).on("IOException"), new IOException()).succeeded())
                .isTrue();
        assertThat(run(Retry.attempts(2).on("MPREG-1003"), new IOException()).succeeded()).isTrue();
        assertThat(
                        run(Retry.attempts(2).on(IOException.class), new IllegalStateException())
                                .succeeded())
                .isFalse();
    }

    @Test
    void aRefusalIsTriedAgainOnlyByName() {
        assertThat(run(Retry.attempts(2), new MpregRefusalException("declined", "no")).succeeded())
                .isFalse();
        assertThat(
                        run(
                                        Retry.attempts(2).on("declined"),
                                        new MpregRefusalException("declined", "no"))
                                .succeeded())
                .isTrue();
    }

    @Test
    void aPauseBeyondTheTimeoutDoesNotHideTheFailure() {
        RpcResult result =
                run(Retry.attempts(2).backoff(Duration.ofHours(1)), new IOException("cause"));

        assertThat(result.outcomes().get("a").error().orElseThrow().message()).isEqualTo("cause");
    }

    @Test
    void aCommandWaitsForTheLaterOfItsDelayAndItsTime() {
        CompletableFuture<RpcResult> result =
                fixture.start(
                        RpcRequest.of(
                                Command.of("a", "flaky")
                                        .delay(Duration.ofSeconds(1))
                                        .notBefore(fixture.time.instant().plusSeconds(2))));
        fixture.advance(Duration.ofMillis(1_999));
        assertThat(runs).isZero();

        fixture.advance(Duration.ofMillis(1));

        assertThat(result.getNow(null).succeeded()).isTrue();
    }
}
