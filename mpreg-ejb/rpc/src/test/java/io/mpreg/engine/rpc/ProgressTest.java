package io.mpreg.engine.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.Headers;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.CommandProgress;
import io.mpreg.api.rpc.CommandStatus;
import io.mpreg.api.rpc.EventDependency;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.Ref;
import io.mpreg.api.rpc.RpcContext;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.rpc.RpcResult;
import io.mpreg.engine.route.InterestKind;
import io.mpreg.engine.route.MessageKind;
import io.mpreg.engine.route.RouteReceiver;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.topic.TopicPattern;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ProgressTest {

    private final RpcFixture fixture = new RpcFixture(2);
    private final List<UnifiedMessage> heard = new ArrayList<>();

    private void listen(String pattern) {
        fixture.router.add(
                TopicPattern.of(pattern),
                new RouteReceiver() {
                    @Override
                    public void accept(UnifiedMessage message) {
                        heard.add(message);
                    }

                    @Override
                    public InterestKind kind() {
                        return InterestKind.SUBSCRIPTION;
                    }

                    @Override
                    public String id() {
                        return "listener";
                    }
                });
    }

    private List<String> topics() {
        return heard.stream().map(message -> message.topic().value()).toList();
    }

    private static RpcRequest request() {
        return RpcRequest.of(
                        Command.of("a", "mpreg.echo", 1),
                        Command.of("b", "mpreg.echo", Ref.to("a")))
                .requestId("r1")
                .correlationId("trace-1");
    }

    @Test
    void allLifecycleEventsArePublished() {
        listen("mpreg.rpc.#");
        fixture.run(request().progress(true));
        assertThat(topics())
                .containsExactly(
                        "mpreg.rpc.level.0.started",
                        "mpreg.rpc.command.r1:a.started",
                        "mpreg.rpc.command.r1:a.completed",
                        "mpreg.rpc.level.0.completed",
                        "mpreg.rpc.dependency.a.b.resolved",
                        "mpreg.rpc.level.1.started",
                        "mpreg.rpc.command.r1:b.started",
                        "mpreg.rpc.command.r1:b.completed",
                        "mpreg.rpc.level.1.completed");
        assertThat(heard).allMatch(m -> m.kind() == MessageKind.CONTROL);
        assertThat(heard).allMatch(m -> m.correlationId().equals("trace-1"));
        assertThat(heard.get(1).payload().text())
                .isEqualTo(
                        "{\"requestId\":\"r1\",\"command\":\"a\",\"function\":\"mpreg.echo\","
                                + "\"node\":\"n1\"}");
        assertThat(heard.get(2).payload().text())
                .contains("\"status\":\"SUCCEEDED\"")
                .contains("\"result\":1");
    }

    @Test
    void nothingIsBuiltWhenOffOrUnheard() {
        fixture.run(request().progress(true));
        assertThat(fixture.router.dispatched).isEmpty();
        listen("mpreg.rpc.#");
        fixture.run(request());
        assertThat(fixture.router.dispatched).isEmpty();
    }

    @Test
    void notOneEventIsBuiltWhenItIsOff() {
        listen("mpreg.rpc.#");
        int before = fixture.wallClockReads.get();
        fixture.run(request());
        assertThat(fixture.wallClockReads)
                .as("every message asks for the date twice, and the view of a finished graph once")
                .hasValue(before + 1);
        fixture.run(request().progress(true));
        assertThat(fixture.wallClockReads).hasValue(before + 2 + 2 * heard.size());
        assertThat(heard).hasSize(9);
    }

    @Test
    void levelsCompleteInOrderWithTheirResults() {
        listen("mpreg.rpc.level.*.completed");
        CompletableFuture<Object> late = new CompletableFuture<>();
        fixture.client.register(FunctionSpec.named("late"), call -> late);
        fixture.start(
                RpcRequest.of(
                                Command.of("slow", "late"),
                                Command.of("a", "mpreg.echo", 1),
                                Command.of("b", "mpreg.add", Ref.to("a"), 1))
                        .requestId("r1")
                        .progress(true)
                        .intermediate(true));
        assertThat(heard).isEmpty();
        late.complete("done");
        fixture.scheduler.drain();
        assertThat(topics())
                .containsExactly("mpreg.rpc.level.0.completed", "mpreg.rpc.level.1.completed");
        assertThat(heard.get(0).payload().text())
                .startsWith("{\"requestId\":\"r1\",\"level\":0,\"results\":")
                .contains("\"results\":{\"slow\":\"done\",\"a\":1}")
                .contains("\"completedLevels\":1,\"totalLevels\":2,\"progress\":50.0");
        assertThat(heard.get(1).payload().text())
                .contains("\"results\":{\"b\":2}")
                .contains("\"accumulated\":{\"slow\":\"done\",\"a\":1,\"b\":2}");
    }

    @Test
    void anEventThatCameResolvesADependency() {
        listen("mpreg.rpc.dependency.#");
        fixture.start(
                RpcRequest.of(
                                Command.of("a", "mpreg.echo", Ref.to("order"))
                                        .after(
                                                EventDependency.on(
                                                        "order",
                                                        EventDependency.Type.PUBSUB_MESSAGE,
                                                        "orders.*")))
                        .progress(true));
        RandomWaits.publish(fixture, "orders.placed", "7", Headers.NONE);
        fixture.scheduler.drain();
        assertThat(topics()).containsExactly("mpreg.rpc.dependency.order.a.resolved");
    }

    @Test
    void progressIsInTheTimeline() {
        fixture.client.register(
                FunctionSpec.named("f"),
                call -> {
                    call.progress(40, "half");
                    return 1;
                });
        fixture.run(RpcRequest.of(Command.of("a", "f")).progress(true));
        assertThat(fixture.events)
                .filteredOn(event -> event.type().equals("rpc.command.progress"))
                .singleElement()
                .satisfies(
                        event ->
                                assertThat(event.details())
                                        .containsEntry("percent", "40.0")
                                        .containsEntry("step", "half"));
    }

    @Test
    void failuresSayWhy() {
        listen("mpreg.rpc.command.*.failed");
        fixture.run(
                RpcRequest.of(
                                Command.of("a", "mpreg.fail", "no"),
                                Command.of("b", "mpreg.echo", Ref.to("a")))
                        .requestId("a b")
                        .progress(true));
        assertThat(topics())
                .containsExactly(
                        "mpreg.rpc.command.a%20b:a.failed", "mpreg.rpc.command.a%20b:b.failed");
        assertThat(heard.get(0).payload().text())
                .contains("\"status\":\"FAILED\"")
                .contains("\"code\":\"MPREG-1003\"");
        assertThat(heard.get(1).payload().text()).contains("\"skippedBecause\":\"a\"");
    }

    @Test
    void progressIsPublishedAndRepeatedByTheHeartbeat() {
        listen("mpreg.rpc.command.*.progress");
        List<RpcContext> calls = new ArrayList<>();
        CompletableFuture<Object> answer = new CompletableFuture<>();
        fixture.client.register(
                FunctionSpec.named("f"),
                call -> {
                    calls.add(call);
                    call.progress(10, "reading");
                    return answer;
                });
        CompletableFuture<RpcResult> result =
                fixture.start(RpcRequest.of(Command.of("a", "f")).requestId("r1").progress(true));
        assertThat(heard).hasSize(1);
        assertThat(heard.get(0).payload().text()).contains("\"percent\":10.0,\"step\":\"reading\"");
        assertThat(fixture.client.active())
                .containsExactly(
                        new CommandProgress(
                                "r1",
                                "a",
                                "f",
                                "n1",
                                Optional.empty(),
                                10,
                                "reading",
                                0,
                                OptionalDouble.of(0)));
        fixture.advance(Duration.ofSeconds(1));
        assertThat(heard).hasSize(2);
        fixture.advance(Duration.ofMillis(500));
        calls.get(0).progress(50, "writing");
        fixture.advance(Duration.ofMillis(500));
        assertThat(heard).as("it was not silent for so long").hasSize(3);
        fixture.advance(Duration.ofSeconds(1));
        assertThat(heard).hasSize(4);
        answer.complete(1);
        fixture.scheduler.drain();
        calls.get(0).progress(99, "too late");
        fixture.advance(Duration.ofSeconds(5));
        assertThat(heard).hasSize(4);
        assertThat(result).isDone();
        assertThat(fixture.time.pending()).isZero();
        assertThat(fixture.client.active()).isEmpty();
        assertThat(fixture.client.progress("r1:a"))
                .as("the latest of a command that ended")
                .contains(
                        new CommandProgress(
                                "r1",
                                "a",
                                "f",
                                "n1",
                                Optional.of(CommandStatus.SUCCEEDED),
                                50,
                                "writing",
                                3000));
    }

    @Test
    void theLongestNamesFitTheirTopics() {
        listen("mpreg.rpc.#");
        String one = "\u6f22".repeat(99) + "a";
        String other = "\u6f22".repeat(99) + "b";
        RpcResult result =
                fixture.run(
                        RpcRequest.of(
                                        Command.of(one, "mpreg.echo", 1),
                                        Command.of(other, "mpreg.echo", Ref.to(one)))
                                .requestId("\u6f22".repeat(133))
                                .progress(true));
        assertThat(result.successRate()).isEqualTo(100);
        assertThat(heard).hasSize(9);
        assertThatThrownBy(
                        () ->
                                fixture.client.execute(
                                        RpcRequest.of().requestId("\u6f22".repeat(134))))
                .hasMessageContaining("requestId");
    }

    @Test
    void theMonitorSeesEveryRequest() {
        fixture.run(
                RpcRequest.of(
                                Command.of("a", "mpreg.echo", 1),
                                Command.of("b", "mpreg.fail", Ref.to("a")))
                        .requestId("r1")
                        .correlationId("trace-1"));
        assertThat(fixture.events)
                .extracting(event -> event.type())
                .containsExactly(
                        "rpc.started",
                        "rpc.command.started",
                        "rpc.command.completed",
                        "rpc.command.started",
                        "rpc.command.failed",
                        "rpc.completed");
        assertThat(fixture.events)
                .allMatch(
                        event ->
                                event.trackingId().equals("r1")
                                        && event.correlationId().equals("trace-1"));
        assertThat(fixture.events.get(4).details()).containsEntry("code", "MPREG-1003");
        assertThat(fixture.events.get(5).success()).isFalse();
    }
}
