package io.mpreg.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Correlation;
import io.mpreg.api.MpregClient;
import io.mpreg.api.codec.ApplicationCodec;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.FunctionHandler;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.client.connection.ClientSettings;
import io.mpreg.engine.node.LocalNode;
import io.mpreg.engine.session.spi.Dialect;
import io.mpreg.engine.system.NodeIdentity;
import io.mpreg.engine.system.NodeSettings;
import io.mpreg.engine.time.Clock;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.ThreadTimers;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Calls and messages of a running function began a new timeline. */
class FunctionsOfOneTimelineTest {

    private final ExecutorService workers = Executors.newCachedThreadPool();
    private final ThreadTimers timers = new ThreadTimers(Thread::new);
    private LocalNode node;

    @BeforeEach
    void start(@TempDir Path folder) {
        node =
                LocalNode.start(
                        NodeSettings.defaults(new NodeIdentity("n", "c"), folder),
                        new Platform(Clock.system(), timers, workers, Thread::new));
    }

    @AfterEach
    void stop() {
        node.close();
        timers.close();
        workers.shutdownNow();
    }

    private RemoteMpregClient remote(Dialect dialect) {
        return new ProtocolClient(
                        new Wire(node, dialect),
                        ClientSettings.of("test"),
                        ClientThreads.own(),
                        new ApplicationCodec.Unbound(Codecs.plain()))
                .start();
    }

    @Test
    void aFunctionWorksUnderTheCorrelationIdOfItsCallWhereverItRuns() {
        try (RemoteMpregClient json = remote(Dialect.JSON);
                RemoteMpregClient binary = remote(Dialect.BINARY)) {
            MpregClient local = node.client("test", Codecs.plain());
            List<MpregClient> clients = List.of(local, json, binary);
            for (int i = 0; i < clients.size(); i++) {
                MpregClient provider = clients.get(i);
                FunctionHandler current = call -> Correlation.current().orElse("none");
                provider.rpc().register(FunctionSpec.named("current" + i), current);
                provider.rpc()
                        .register(
                                FunctionSpec.named("nested" + i),
                                call -> provider.rpc().callAsync(call.arg(0, String.class)));
            }
            for (MpregClient caller : clients) {
                for (int i = 0; i < clients.size(); i++) {
                    RpcRequest request =
                            RpcRequest.of(
                                            Command.of("one", "current" + i),
                                            Command.of(
                                                    "two", "nested" + i, "current" + (i + 1) % 3))
                                    .correlationId("order-17");
                    assertThat(caller.rpc().execute(request).results().values())
                            .extracting(value -> value.as(String.class))
                            .containsExactly("order-17", "order-17");
                }
            }
        }
        assertThat(Correlation.current()).isEmpty();
    }

    @Test
    void aContinuationKeepsTheCorrelationIdOfItsCall() {
        MpregClient local = node.client("test", Codecs.plain());
        CompletableFuture<String> then = new CompletableFuture<>();
        CompletableFuture<Object> result = new CompletableFuture<>();
        local.rpc().register(FunctionSpec.named("later"), call -> result);
        local.rpc()
                .executeAsync(RpcRequest.of(Command.of("a", "later")).correlationId("order-18"))
                .thenAccept(done -> then.complete(Correlation.current().orElse("none")));
        result.complete(1);
        assertThat(then.join()).isEqualTo("order-18");
    }
}
