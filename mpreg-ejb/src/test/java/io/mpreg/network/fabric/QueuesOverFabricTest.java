package io.mpreg.network.fabric;

import static io.mpreg.network.fabric.FabricNodes.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.codec.Codecs;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.SendReceipt;
import io.mpreg.engine.node.LocalNode;
import io.mpreg.engine.system.NodeIdentity;
import io.mpreg.engine.system.NodeSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Queues on whole nodes, with threads, journals and sockets. */
@Tag("slow")
class QueuesOverFabricTest {
    private static final int MESSAGES = 6_000;
    private static final int IN_FLIGHT = 512;
    private final FabricNodes fabrics = new FabricNodes();
    private final Map<String, LocalNode> nodes = new HashMap<>();

    @AfterEach
    void stop() throws IOException {
        nodes.values().forEach(LocalNode::close);
        fabrics.close();
    }

    private QueueClient at(String id) {
        return nodes.get(id).client("test", Codecs.plain()).queues();
    }

    @Test
    void anOwnerThatStopsUnderLoadFailsNoSendAndKeepsTheOrder(@TempDir Path data) throws Exception {
        fabrics.engine =
                (node, platform) -> {
                    String id = node.self().node();
                    nodes.put(
                            id,
                            LocalNode.start(
                                    NodeSettings.defaults(
                                            new NodeIdentity(id, "lab"), data.resolve(id)),
                                    platform,
                                    node.fabric.group()));
                };
        String patient = "failure-timeout=60s";
        String seeds = "seeds=" + fabrics.start("a", patient).endpoint.url();
        fabrics.start("b", seeds, patient);
        fabrics.start("c", seeds, patient);
        eventually(
                () ->
                        assertThat(nodes.values())
                                .allMatch(
                                        node ->
                                                node.cluster().orElseThrow().members().size()
                                                        == 3));
        at("a").create(QueueSpec.named("q"));
        eventually(() -> assertThat(List.of("b", "c")).allMatch(id -> at(id).list().contains("q")));
        Set<Integer> got = Collections.synchronizedSet(new LinkedHashSet<>());
        at("c").consume(
                        "q",
                        Integer.class,
                        delivery -> {
                            got.add(delivery.body());
                            delivery.ack();
                        });
        QueueClient sender = at("b");
        List<CompletableFuture<SendReceipt>> sent = new ArrayList<>();
        Thread stopping = new Thread(nodes.get("a")::close);
        for (int n = 0; n < MESSAGES; n++) {
            if (n == MESSAGES / 3) {
                stopping.start();
            }
            if (n >= IN_FLIGHT) {
                sent.get(n - IN_FLIGHT).join();
            }
            sent.add(sender.sendAsync("q", QueueMessage.of(n)).toCompletableFuture());
        }
        stopping.join();
        sent.forEach(CompletableFuture::join);
        eventually(() -> assertThat(got.size()).isEqualTo(MESSAGES));
        assertThat(new ArrayList<>(got)).isSorted();
        assertThat(sender.info("q").orElseThrow().leader().orElseThrow()).isIn("b", "c");
    }
}
