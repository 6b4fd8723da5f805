package io.mpreg.network.fabric;

import static io.mpreg.network.fabric.FabricNodes.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.MpregException;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.engine.cluster.spi.VoteStatus;
import io.mpreg.engine.cluster.spi.VoteTable;
import io.mpreg.engine.node.LocalNode;
import io.mpreg.engine.queue.MemoryStore;
import io.mpreg.engine.system.NodeIdentity;
import io.mpreg.engine.system.NodeSettings;
import io.mpreg.engine.system.NodeStores;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A pair with a witness on real threads and files, connected over loopback. */
@Timeout(value = 180, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("slow")
class PairThreadsTest {
    @TempDir Path data;

    private final FabricNodes fabrics = new FabricNodes();
    private final Map<String, LocalNode> nodes = new HashMap<>();
    private final Map<String, VoteTable.Row> rows = new ConcurrentHashMap<>();
    private final Set<String> confirmed = ConcurrentHashMap.newKeySet();
    private final Set<String> cutOff = ConcurrentHashMap.newKeySet();
    private volatile QueueClient sender;

    @AfterEach
    void stop() throws IOException {
        sender = null;
        nodes.values().forEach(LocalNode::close);
        fabrics.close();
    }

    @Test
    void theSeatPassesFromNodeToNodeUnderLoad() throws IOException {
        fabrics.engine =
                (node, platform) -> {
                    String id = node.self().node();
                    nodes.put(
                            id,
                            LocalNode.start(
                                    NodeSettings.defaults(
                                            new NodeIdentity(id, "lab"), data.resolve(id)),
                                    platform,
                                    new NodeStores(new MemoryStore()),
                                    node.fabric.group(),
                                    new Table(id)));
                };
        FabricNodes.Node a = fabrics.start("a");
        FabricNodes.Node b = fabrics.start("b", a.asSeed());
        awaitPair();
        sender = queues("b");
        sender.create(QueueSpec.builder("orders").replicas(3).build());
        CompletableFuture<Void> load =
                CompletableFuture.runAsync(this::send, work -> new Thread(work).start());

        cutOff(a, b);
        sender = queues("a");
        cutOff(b, a);

        sender = null;
        load.join();
        assertThat(queues("a").browse("orders", Integer.MAX_VALUE))
                .map(one -> new String(one.payload().bytes(), StandardCharsets.UTF_8))
                .doesNotHaveDuplicates()
                .containsAll(confirmed);
    }

    private void send() {
        int n = 0;
        for (QueueClient to = sender; to != null; to = sender) {
            try {
                to.send("orders", QueueMessage.of(++n));
                confirmed.add(String.valueOf(n));
            } catch (MpregException e) {
                // The audit demands only the confirmed sends.
            }
            LockSupport.parkNanos(10_000_000);
        }
    }

    /** Keeps a node from its partner and the database, until the partner has served alone. */
    private void cutOff(FabricNodes.Node node, FabricNodes.Node partner) {
        List<FabricNodes.Node> both = List.of(node, partner);
        awaitSends();
        cutOff.add(node.self().node());
        both.forEach(one -> one.endpoint.serve(null));
        both.forEach(one -> one.endpoint.dropConnections());
        LocalNode survivor = nodes.get(partner.self().node());
        eventually(() -> assertThat(survivor.cluster().orElseThrow().witness().casts()).isTrue());
        awaitSends();
        cutOff.clear();
        both.forEach(one -> one.endpoint.serve(one.fabric));
        awaitPair();
    }

    private void awaitSends() {
        int before = confirmed.size();
        eventually(() -> assertThat(confirmed.size()).isGreaterThan(before + 20));
    }

    private void awaitPair() {
        eventually(
                () ->
                        assertThat(nodes.values())
                                .flatMap(
                                        node ->
                                                node.cluster()
                                                        .orElseThrow()
                                                        .witness()
                                                        .status()
                                                        .nodes())
                                .hasSize(4)
                                .allMatch(node -> node.condition() == VoteStatus.Condition.READY));
    }

    private QueueClient queues(String id) {
        return nodes.get(id).client("test", Codecs.plain()).queues();
    }

    private final class Table implements VoteTable {
        private final String node;

        Table(String node) {
            this.node = node;
        }

        @Override
        public CompletableFuture<Row> raise(String id, long turn, long holder) {
            if (cutOff.contains(node)) {
                return new CompletableFuture<>();
            }
            rows.putIfAbsent(id, Row.NONE);
            return CompletableFuture.completedFuture(
                    rows.merge(
                            id,
                            new Row(turn, holder),
                            (old, next) -> old.turn() < turn ? next : old));
        }

        @Override
        public CompletableFuture<Void> delete(String id) {
            rows.remove(id);
            return CompletableFuture.completedFuture(null);
        }
    }
}
