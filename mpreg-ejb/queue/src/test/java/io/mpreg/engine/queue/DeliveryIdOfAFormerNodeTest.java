package io.mpreg.engine.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.NodeInfo;
import io.mpreg.api.Payload;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.gate.Gate;
import io.mpreg.engine.gate.GateSettings;
import io.mpreg.engine.memory.MemoryBudget;
import io.mpreg.engine.monitor.MonitorSettings;
import io.mpreg.engine.monitor.NodeMonitor;
import io.mpreg.engine.queue.spi.QueueEngineSettings;
import io.mpreg.engine.route.UnifiedRouter;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.UlidSource;
import io.mpreg.engine.time.VirtualTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

/**
 * A node counted deliveries from 0 after each start, so that a client that acknowledged one of
 * before its restart acknowledged another message.
 */
class DeliveryIdOfAFormerNodeTest {

    private static final NodeInfo NODE = new NodeInfo("n", "c", "test");

    private final VirtualTime time = new VirtualTime();
    private final Platform platform = new Platform(time, time, Runnable::run, Thread::new);
    private final List<String> ids = new ArrayList<>();

    private void live(long seed) {
        UlidSource ulids = new UlidSource(time, new Random(seed));
        NodeMonitor monitor = new NodeMonitor(MonitorSettings.defaults(), NODE, platform, ulids);
        QueueEngine engine =
                new QueueEngine(
                        QueueEngineSettings.defaults(),
                        NODE,
                        platform,
                        ulids,
                        new UnifiedRouter(NODE),
                        monitor,
                        new MemoryStore(),
                        MemoryBudget.unlimited(),
                        Optional.empty());
        QueueClient client =
                engine.client(
                        new ClientContext(
                                Caller.local("test"),
                                Codecs.plain(),
                                new Gate(GateSettings.defaults()),
                                Runnable::run));
        for (int i = 0; i < 10; i++) {
            client.send("q", Payload.json("1"));
        }
        client.<Payload>consume(ConsumerSpec.of("q"), Payload.class, this::note);
        engine.close();
        monitor.close();
    }

    private void note(Delivery<Payload> delivery) {
        ids.add(delivery.id());
        delivery.ack();
    }

    @Test
    void noIdComesAgainAfterARestart() {
        for (long seed = 1; seed <= 20; seed++) {
            live(seed);
        }
        assertThat(ids).hasSize(200).doesNotHaveDuplicates();
    }
}
