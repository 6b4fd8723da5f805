package io.mpreg.engine.rpc.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.Guarantee;
import io.mpreg.api.Headers;
import io.mpreg.api.Message;
import io.mpreg.api.Payload;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.CommandOutcome;
import io.mpreg.api.rpc.FunctionReport;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.ProgressOptions;
import io.mpreg.api.rpc.Ref;
import io.mpreg.api.topic.ControlTopics;
import io.mpreg.engine.rpc.provider.AttemptEnd;
import io.mpreg.engine.rpc.provider.Measurement;
import io.mpreg.wire.bin.BinaryReader;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Progress on the caller's topics, estimates, and the phases of calls. */
class ShapedProgressTest extends ClusterFixture {

    private static final FunctionSpec F = FunctionSpec.named("f");
    private static final ProgressOptions JOB =
            ProgressOptions.on("job").metadata("order", Map.of("lines", List.of(1)));

    @ParameterizedTest
    @ValueSource(strings = {"FIRE_AND_FORGET", "AT_LEAST_ONCE"})
    void eventsAreTheCallersPublications(Guarantee delivery) {
        var own = events("c", "job.#");
        var control = events("c", "mpreg.rpc.#");
        serve("b", F);
        outcome(
                rpc("a", "ann")
                        .executeAsync(
                                request().progress(JOB).delivery(delivery).correlationId("c1")));
        pass(50);
        assertThat(own)
                .extracting(Message::topic)
                .containsExactly(
                        "job.level.0.started",
                        "job.command.x.started",
                        "job.command.x.completed",
                        "job.level.0.completed");
        assertThat(own)
                .allSatisfy(
                        event -> {
                            assertThat(event.body().get("metadata"))
                                    .hasToString("{order={lines=[1]}}");
                            assertThat(event.headers().principal()).contains("ann");
                            assertThat(event.headers().correlationId()).contains("c1");
                        });
        assertThat(control).isEmpty();
    }

    @Test
    void estimatesComeFromEarlierCallsAndThenFromThePercentage() {
        hold("a", F);
        begin("a", request());
        pass(980);
        held.get(0).result().complete(1);
        var heard = events("a", "job.command.x.*");
        begin("a", request().requestId("r").progress(JOB.every(Duration.ofMillis(100))));
        pass(230);
        held.get(1).context().progress(10, "slow");
        pass(1);
        assertThat(heard.get(0).body().get("estimatedMs")).hasToString("1000");
        assertThat(
                        heard.stream()
                                .skip(1)
                                .map(event -> event.body().get("estimatedLeftMs").toString()))
                .containsExactly("900", "800", "2250");
        assertThat(rpc("b").progress("r:x").orElseThrow().estimatedLeftMs()).isPresent();
    }

    @Test
    void invalidOptionsAreRefusedBeforeAnythingRuns() {
        keys.put("mpreg.security.rule.r", "deny publish on job.command.x.failed to user:ann");
        nodes.start("d");
        hold("d", F);
        Map.of(
                        JOB,
                        "job.command.x.failed",
                        ProgressOptions.on("mpreg.mine"),
                        "control plane",
                        ProgressOptions.on("mpreg"),
                        "control plane",
                        ProgressOptions.on("jobs.*"),
                        "wildcard",
                        ProgressOptions.on("a" + ".a".repeat(30)),
                        "progress.topic",
                        JOB.every(Duration.ZERO),
                        "progress.everyMs",
                        JOB.metadata("big", "x".repeat(20_000)),
                        "progress.metadata")
                .forEach(
                        (options, cause) -> {
                            assertThatThrownBy(
                                            () ->
                                                    nodes.await(
                                                            rpc("d", "ann")
                                                                    .executeAsync(
                                                                            request()
                                                                                    .progress(
                                                                                            options))))
                                    .hasMessageContaining(cause);
                            assertThatThrownBy(
                                            () ->
                                                    nodes.await(
                                                            rpc("d", "ann")
                                                                    .submitAsync(
                                                                            request()
                                                                                    .progress(
                                                                                            options))))
                                    .hasMessageContaining(cause);
                        });
        assertThat(held).isEmpty();
    }

    @Test
    void analyticsSplitTheTimeOfCallsToAnotherNode() {
        var ends = events("c", ControlTopics.RPC_FUNCTION_COMPLETED.topic("f"));
        hold("b", F);
        begin(
                "a",
                request(Ref.to("nap"))
                        .command(Command.of("nap", "mpreg.sleep", 1000))
                        .headers(Headers.of("tenant", "t").with(Headers.PRINCIPAL, "root")));
        pass(3980);
        held.get(0).result().complete(1);
        pass(50);
        FunctionReport.Breakdown parts = rpc("a").analytics().get(0).breakdown();
        assertThat(parts.waitingShare()).isBetween(0.24, 0.26);
        assertThat(parts.runningShare()).isBetween(0.73, 0.76);
        assertThat(parts.travellingShare()).isPositive();
        assertThat(parts.awaitedCommands()).isOne();
        assertThat(parts.publishedEvents()).isOne();
        assertThat(ends.get(0).body()).containsKeys("waitedMs", "queuedMs", "runningMs");
        assertThat(held.get(0).context().headers()).isEqualTo(Headers.of("tenant", "t"));
    }

    @Test
    void usageTravelsWithAResult() {
        Measurement taken =
                new Measurement(
                        1, 2, Optional.of(new CommandOutcome.Usage(1.5, OptionalLong.of(0))));
        byte[] frame =
                new AttemptCodec.End(1, 0, new AttemptEnd.Returned(Payload.NULL), taken)
                        .write()
                        .toBytes();
        assertThat(AttemptCodec.End.read(BinaryReader.record(frame, 0, frame.length)).measurement())
                .isEqualTo(taken);
    }
}
