package io.mpreg.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.Correlation;
import io.mpreg.api.Headers;
import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.MpregSystem;
import io.mpreg.api.Payload;
import io.mpreg.api.codec.ApplicationCodec;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.monitor.EventQuery;
import io.mpreg.api.monitor.MonitorClient;
import io.mpreg.api.monitor.RecentRequest;
import io.mpreg.api.monitor.TraceContext;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.client.connection.ClientSettings;
import io.mpreg.engine.node.LocalNode;
import io.mpreg.engine.session.spi.Dialect;
import io.mpreg.engine.system.NodeIdentity;
import io.mpreg.engine.system.NodeSettings;
import io.mpreg.executor.ServerPlatform;
import io.mpreg.executor.WorkerSettings;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Trace contexts and the monitor's questions, in the node's JVM and in both dialects. */
class MonitorOverAConnectionTest {

    private static final TraceContext TRACE =
            new TraceContext("00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01", "a=1,b=2");

    private final ServerPlatform threads =
            new ServerPlatform(WorkerSettings.defaults(), Thread::new);
    private LocalNode node;

    @BeforeEach
    void start(@TempDir Path folder) {
        node =
                LocalNode.start(
                        NodeSettings.defaults(new NodeIdentity("n", "c"), folder),
                        threads.platform());
    }

    @AfterEach
    void stop() {
        node.close();
        threads.close();
    }

    private RemoteMpregClient remote(Dialect dialect) {
        return new ProtocolClient(
                        new Wire(node, dialect),
                        ClientSettings.of("test"),
                        ClientThreads.own(),
                        new ApplicationCodec.Unbound(Codecs.plain()))
                .start();
    }

    /* Returns the headers at the end of a chain through all systems. */
    private static Headers chain(MpregClient client, String name) throws Exception {
        CompletableFuture<Headers> end = new CompletableFuture<>();
        client.topics()
                .subscribe(
                        "mpreg.cache.events." + name + ".put",
                        Payload.class,
                        event -> end.complete(event.headers()));
        client.rpc()
                .register(
                        FunctionSpec.named(name),
                        call -> {
                            client.cache(name).put("k", 1);
                            return 1;
                        });
        client.queues().create(QueueSpec.named(name));
        client.queues()
                .consume(
                        ConsumerSpec.of(name),
                        Integer.class,
                        delivery -> client.rpc().callAsync(name));
        client.topics()
                .subscribe(
                        name,
                        Integer.class,
                        message -> client.queues().sendAsync(name, QueueMessage.of(1)));
        TRACE.run(() -> Correlation.run(name, () -> client.topics().publish(name, 1)));
        return end.get(60, TimeUnit.SECONDS);
    }

    @Test
    void everySystemHandsOnTheCorrelationAndTheTrace() throws Exception {
        try (RemoteMpregClient json = remote(Dialect.JSON);
                RemoteMpregClient binary = remote(Dialect.BINARY)) {
            for (Map.Entry<String, MpregClient> client :
                    Map.of(
                                    "local",
                                    node.client("test", Codecs.plain()),
                                    "json",
                                    json,
                                    "binary",
                                    binary)
                            .entrySet()) {
                assertThat(chain(client.getValue(), client.getKey()).values())
                        .containsAllEntriesOf(TRACE.fields())
                        .containsEntry(Headers.CORRELATION_ID, client.getKey());
            }
            assertThat(TraceContext.current()).isEmpty();

            MonitorClient monitor = binary.monitor();
            assertThat(monitor.pairs().items())
                    .extracting(pair -> pair.from() + ">" + pair.to() + pair.count())
                    .containsExactly("RPC>CACHE3", "PUBSUB>QUEUE3", "QUEUE>RPC3");
            assertThat(monitor.active(Optional.of(MpregSystem.QUEUE), 2).items()).hasSize(2);
            assertThat(
                            monitor.search(
                                            EventQuery.all()
                                                    .type("cache.put")
                                                    .success(true)
                                                    .since(Instant.EPOCH))
                                    .events())
                    .hasSize(3);
            assertThat(monitor.members().items().get(0).metrics())
                    .containsEntry("interaction.rpc.cache.operations", 3L);
            assertThat(monitor.alerts().unanswered()).isEmpty();
            assertThat(monitor.requests(Optional.empty(), 100))
                    .extracting(RecentRequest::op)
                    .contains("publish", "monitor.alerts");
        }
    }

    @Test
    void aMalformedContextIsNotContinued() {
        assertThat(
                        TraceContext.in(
                                Map.of(
                                        Headers.TRACE_PARENT,
                                        "00-" + "0".repeat(32) + "-b7ad6b7169203331-01")))
                .isEmpty();
        assertThatThrownBy(() -> new TraceContext("x", ""))
                .isInstanceOf(MpregRequestException.class)
                .hasMessageContaining("traceparent");
    }
}
