package io.mpreg.engine.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.engine.system.NodeIdentity;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The counters and fences of nodes that have run alone, in the cluster that they form later. */
class LoneCountersJoinTest {

    @TempDir Path data;

    @Test
    void theHighestValueCountsFromTheFirstRequestOn() {
        try (NodesOnFiles nodes = new NodesOnFiles(data, Instant.parse("2026-01-01T00:00:00Z"))) {
            long fence = 0;
            for (String id : List.of("b", "c")) {
                nodes.start(new NodeIdentity(id, "lab"), id, false);
                nodes.call(() -> nodes.client(id).counters().add("n", id.equals("c") ? 100 : 5));
                fence =
                        nodes.call(
                                () ->
                                        nodes.client(id)
                                                .locks()
                                                .tryAcquire("l")
                                                .orElseThrow()
                                                .fence());
                nodes.kill(id);
            }
            List.of("a", "b", "c").forEach(nodes::start);

            assertThat(nodes.call(() -> nodes.client("a").counters().increment("n")))
                    .isEqualTo(101);
            assertThat(nodes.call(() -> nodes.client("a").locks().tryAcquire("l"))).isEmpty();
            assertThat(
                            nodes.call(() -> nodes.client("a").locks().tryAcquire("other"))
                                    .orElseThrow()
                                    .fence())
                    .isGreaterThan(fence);
        }
    }
}
