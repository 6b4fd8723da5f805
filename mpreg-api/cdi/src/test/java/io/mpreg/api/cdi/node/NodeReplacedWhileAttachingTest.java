package io.mpreg.api.cdi.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.MpregClient;
import io.mpreg.api.NodeInfo;
import io.mpreg.api.cdi.fake.MemoryNode;
import io.mpreg.api.cdi.fake.Partial;
import io.mpreg.api.codec.ValueCodec;
import io.mpreg.api.spi.MpregNode;
import io.mpreg.api.spi.NodeRegistry;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Test;

/** A client does not stay with a node that was replaced while it attached. */
class NodeReplacedWhileAttachingTest {

    /** A node that is replaced while it creates a client. */
    @SuppressWarnings("UnusedMethod") // called by reflection through Partial
    private record Replaced(MemoryNode old, MemoryNode next) {
        NodeInfo info() {
            return old.info();
        }

        MpregClient client(String application, ValueCodec codec, Executor context) {
            NodeRegistry.publish(next);
            return old.client(application, codec, context);
        }
    }

    @Test
    void theClientUsesTheNewNode() {
        try (MemoryNode next = new MemoryNode("next");
                NodeTracker tracker = new NodeTracker(Application::capture)) {
            NodeRegistry.publish(
                    Partial.of(MpregNode.class, new Replaced(new MemoryNode("old"), next)));
            assertThat(tracker.client().node().node()).isEqualTo("next");
        }
    }
}
