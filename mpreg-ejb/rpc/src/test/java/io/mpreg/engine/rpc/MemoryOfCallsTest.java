package io.mpreg.engine.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.NodeInfo;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.Ref;
import io.mpreg.api.rpc.RpcClient;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.gate.Gate;
import io.mpreg.engine.gate.GateSettings;
import io.mpreg.engine.memory.MemoryAccount;
import io.mpreg.engine.memory.MemoryBudget;
import io.mpreg.engine.monitor.Monitor;
import io.mpreg.engine.queue.MemoryStore;
import io.mpreg.engine.queue.QueueEngine;
import io.mpreg.engine.queue.spi.QueueEngineSettings;
import io.mpreg.engine.route.UnifiedRouter;
import io.mpreg.engine.rpc.spi.ResultCache;
import io.mpreg.engine.rpc.spi.RpcSettings;
import io.mpreg.engine.rpc.spi.TriggerTopics;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.UlidSource;
import io.mpreg.engine.time.VirtualTime;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Arguments and results of calls count against the node's memory budget. */
class MemoryOfCallsTest {

    private static final NodeInfo NODE = new NodeInfo("n", "c", "test");
    private static final String LARGE = "x".repeat(300_000);

    private final MemoryBudget memory = new MemoryBudget(1_000_000, Runnable::run);
    private final ArrayDeque<Runnable> tasks = new ArrayDeque<>();
    private final VirtualTime time = new VirtualTime();
    private final RpcClient client;

    MemoryOfCallsTest() {
        Platform platform = new Platform(time, time, tasks::add, Thread::new);
        UlidSource ulids = new UlidSource(time, new Random(1));
        UnifiedRouter router = new UnifiedRouter(NODE);
        QueueEngine queues =
                new QueueEngine(
                        QueueEngineSettings.defaults(),
                        NODE,
                        platform,
                        ulids,
                        router,
                        Monitor.OFF,
                        new MemoryStore(),
                        MemoryBudget.unlimited(),
                        Optional.empty());
        RpcEngine rpc =
                new RpcEngine(
                        RpcSettings.defaults(),
                        NODE,
                        platform,
                        ulids,
                        router,
                        Monitor.OFF,
                        memory,
                        new Gate(GateSettings.defaults()),
                        new RpcNeighbours(
                                TriggerTopics.NONE,
                                Optional.of(queues::client),
                                ResultCache.NONE,
                                Optional.empty()));
        client =
                rpc.client(
                        new ClientContext(
                                Caller.local("test"),
                                Codecs.plain(),
                                new Gate(GateSettings.defaults()),
                                tasks::add));
    }

    private void settle() {
        for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
            task.run();
        }
    }

    @Test
    void argumentsOfOpenCallsAreRefusedWhenTheyDoNotFit() {
        client.register(FunctionSpec.named("slow"), call -> new CompletableFuture<>());
        for (RpcRequest request :
                new RpcRequest[] {
                    RpcRequest.of(Command.of("a", "slow", LARGE)),
                    RpcRequest.of(Command.of("a", "slow", LARGE)).summary(true)
                }) {
            CompletableFuture<?> one = client.executeAsync(request).toCompletableFuture();
            CompletableFuture<?> other = client.executeAsync(request).toCompletableFuture();
            settle();
            assertThat(memory.used()).isGreaterThanOrEqualTo(2 * 300_000);
            assertThatThrownBy(() -> client.execute(request.command(Command.of("b", "f", LARGE))))
                    .isInstanceOfSatisfying(
                            MpregException.class,
                            e -> assertThat(e.code()).isEqualTo(ErrorCode.LIMIT_REACHED));
            one.cancel(false);
            other.cancel(false);
            settle();
            assertThat(memory.used()).isZero();
        }
    }

    @Test
    void resultsThatOtherCommandsNeedAreBookedUntilTheRequestEnds() {
        CompletableFuture<Object> last = new CompletableFuture<>();
        client.register(FunctionSpec.named("slow"), call -> last);
        client.executeAsync(
                RpcRequest.of(
                        Command.of("a", "mpreg.echo", LARGE),
                        Command.of("b", "slow", Ref.to("a"))));
        settle();
        assertThat(memory.used()).isGreaterThanOrEqualTo(2 * 300_000);
        last.complete(1);
        settle();
        assertThat(memory.used()).isZero();
    }

    @Test
    void storedResultsAreFoundAfterEviction() {
        for (int i = 0; i < 2; i++) {
            client.submitAsync(
                    RpcRequest.of(Command.of("a", "mpreg.echo", LARGE)).requestId("r" + i));
            settle();
        }
        assertThat(memory.usedByAccount()).containsEntry("rpc", 0L);
        assertThat(memory.used()).isGreaterThanOrEqualTo(2 * 300_000);
        time.advance(Duration.ofMinutes(5));
        MemoryAccount other = memory.account("other");
        other.reserve(700_000);
        assertThat(other.reserve(700_000)).isTrue();
        for (int i = 0; i < 2; i++) {
            assertThat(client.result("r" + i).orElseThrow().result("a").payload().size())
                    .isEqualTo(300_002);
        }
    }
}
