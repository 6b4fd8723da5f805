package io.mpreg.engine.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.codec.Codecs;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.api.transaction.DeferredOperations;
import io.mpreg.engine.cluster.spi.ReleaseLevel;
import io.mpreg.engine.system.NodeIdentity;
import io.mpreg.wire.transaction.DeliveryStamp;
import io.mpreg.wire.transaction.RelayClient;
import io.mpreg.wire.transaction.RowDelivery;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The stamps of a node that has run alone follow its queue, except to a node of 0.5.0. */
class LoneStampsJoinTest {
    private final DeferredOperation row =
            new DeferredOperations(Codecs.plain(), Clock.systemUTC()).send("q", QueueMessage.of(1));

    @TempDir Path data;

    private void relay(NodesOnFiles nodes, String id, long number) {
        RowDelivery delivery =
                new RowDelivery(
                        new DeliveryStamp(17, number, 0, 0, 0), List.of(row), Map.of(), false);
        RelayClient node = (RelayClient) nodes.client(id).transactions();
        assertThat(nodes.call(() -> node.relay(delivery))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void onlyANewOwnerThatCanReadThemGetsThem(boolean older) {
        try (NodesOnFiles nodes = new NodesOnFiles(data, Instant.now())) {
            nodes.start(new NodeIdentity("c", "lab"), "c", false);
            relay(nodes, "c", 1);
            nodes.call(() -> nodes.client("c").queues().purge("q"));
            nodes.kill("c");
            nodes.network().installRelease(older ? ReleaseLevel.V0_5 : ReleaseLevel.V0_6, "a", "b");
            nodes.startAll(List.of("a", "b", "c"));
            nodes.idle(Duration.ofSeconds(2));

            nodes.call(
                    () -> {
                        nodes.node("c").prepareToLeave();
                        return true;
                    });
            nodes.kill("c");
            nodes.network().installRelease(ReleaseLevel.V0_6, "a", "b");
            List.of("a", "b").forEach(nodes::kill);
            nodes.startAll(List.of("a", "b", "c"));
            nodes.eventually(() -> assertThat(nodes.registry("a").level()).isEqualTo("0.6"));
            nodes.idle(Duration.ofSeconds(2));

            relay(nodes, "a", 2);
            assertThat(nodes.call(() -> nodes.client("a").queues().browse("q", 9)))
                    .hasSize(older ? 1 : 0);
        }
    }
}
