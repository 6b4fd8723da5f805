package io.mpreg.engine.rpc.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.engine.node.SimulatedNodes;
import java.nio.file.Path;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A stored request is known from the start on, before any worker has taken it. */
class RequestsAfterARestartTest {
    @Test
    void aCancellationWaitsForNoWorker(@TempDir Path data) {
        try (SimulatedNodes nodes = new SimulatedNodes(1, data).start("a")) {
            RpcRequest request = RpcRequest.of(Command.of("one", "absent"));
            var stored = nodes.client("a").rpc().submitAsync(request).toCompletableFuture();
            // The disk works in real time, and the workers in virtual time.
            Awaitility.await()
                    .pollInSameThread()
                    .atMost(Duration.ofMinutes(1))
                    .until(
                            () -> {
                                nodes.advance(Duration.ofMillis(1));
                                return stored.isDone();
                            });
            nodes.stop("a");
            nodes.start(nodes.network().group("a"));
            assertThat(nodes.client("a").rpc().cancel(stored.join())).isTrue();
        }
    }
}
