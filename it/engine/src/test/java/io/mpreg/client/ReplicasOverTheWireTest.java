package io.mpreg.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.codec.ApplicationCodec;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.replica.ReplicaClient;
import io.mpreg.api.replica.ReplicaGroup;
import io.mpreg.client.connection.ClientSettings;
import io.mpreg.engine.node.SimulatedNodes;
import io.mpreg.engine.session.PayloadCodec;
import io.mpreg.engine.session.spi.Dialect;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The Java client commands the replicas of a cluster, and leaves a node that stops. */
class ReplicasOverTheWireTest {
    private final SimulatedNodes nodes =
            new SimulatedNodes(1, Path.of("unused")).inMemory().start("a", "b", "c");
    private final RemoteMpregClient client =
            new ProtocolClient(
                            new Wire(nodes.node("a"), Dialect.BINARY),
                            ClientSettings.of("test"),
                            ClientThreads.own(),
                            new ApplicationCodec.Unbound(new PayloadCodec()))
                    .start();

    @AfterEach
    void stop() {
        client.close();
        nodes.close();
    }

    @Test
    void everyCommandArrives() {
        ReplicaClient replicas = client.replicas();
        nodes.client("a").queues().create(QueueSpec.builder("orders").replicas(3).build());
        nodes.start("d");
        String id =
                nodes.blocking(
                        () -> replicas.place("orders", List.of("a", "b", "d"), Optional.of("d")));
        nodes.advance(Duration.ofSeconds(10));
        assertThat(nodes.blocking(replicas::groups))
                .containsExactly(
                        new ReplicaGroup(
                                id,
                                3,
                                Optional.of("d"),
                                2,
                                List.of("a", "b", "d"),
                                List.of(),
                                List.of(),
                                List.of("orders")));
        assertThat(nodes.blocking(replicas::rebalance)).isZero();
        assertThat(nodes.blocking(() -> replicas.replace("b"))).isEqualTo(1);
    }

    @Test
    void theClientClosesItsLinkWhenTheNodeLeaves() throws Exception {
        nodes.blocking(client.replicas()::groups);
        CompletableFuture<Boolean> left = new CompletableFuture<>();
        client.onState(
                state -> {
                    if (state == ConnectionState.CONNECTING) {
                        left.complete(true);
                    }
                });
        nodes.node("a").prepareToLeave();
        assertThat(left.get(30, TimeUnit.SECONDS)).isTrue();
        nodes.node("a").stay();
        assertThat(nodes.blocking(client.replicas()::groups)).isEmpty();
    }
}
