package io.mpreg.engine.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.engine.time.VirtualTime;
import io.mpreg.engine.transport.CircuitBreaker;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The keys that turn off the tracking of connections. */
@Tag("slow")
class LinkSwitchesTest {

    @Test
    void withoutHealthAndHistoryARequestLeavesNoTrace(@TempDir Path data) {
        try (ThreadedNode node =
                ThreadedNode.secured(
                        data, "transport.health=false", "transport.request-history=0")) {
            WirePeer peer = node.connect("vera", "mpreg-viewer");
            peer.ok("latest", "'pattern':'a'");
            assertThat(peer.ok("transport.requests", "")).containsEntry("requests", List.of());
            assertThat(peer.ok("transport.breakers", "")).asString().contains("operations=0");
        }
    }

    @Test
    void failuresDoNotOpenABreakerThatIsOff(@TempDir Path data) {
        Map<String, String> keys =
                Map.of("mpreg.transport.breaker", "false", "mpreg.node.data-dir", data.toString());
        CircuitBreaker breaker =
                new CircuitBreaker(
                        ConfigKeys.read(keys).node().session().links().breaker(),
                        new VirtualTime());
        for (int i = 0; i < 100; i++) {
            breaker.failed();
        }
        assertThat(breaker.allows()).isTrue();
    }
}
