package io.mpreg.client.leader;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Attachment;
import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.client.ConnectionState;
import io.mpreg.client.connection.ClientSettings;
import io.mpreg.client.connection.Connection;
import io.mpreg.client.connection.ManualThreads;
import io.mpreg.client.connection.PushHandler;
import io.mpreg.client.link.Connector;
import io.mpreg.client.link.Link;
import io.mpreg.client.request.Request;
import io.mpreg.wire.Fields;
import io.mpreg.wire.json.Json;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** A client prefers the node of its queue, and works without it. */
class LeaderConnectorTest {

    private final ManualThreads threads = new ManualThreads();
    private final Node a = new Node("a");
    private final Node b = new Node("b");
    private final Node c = new Node("c");
    private final ClientSettings settings =
            ClientSettings.of("test").timeouts(Duration.ofSeconds(30), Duration.ofSeconds(8));
    private final Connection connection =
            new Connection(
                    new LeaderConnector("q", a, List.of(a, b, c), settings, threads),
                    settings,
                    threads);

    /** The reply of all nodes to {@code queue.info}. */
    private CompletableFuture<Map<String, String>> info = new CompletableFuture<>();

    private final class Node implements Connector {
        final String id;
        final List<Link.Inbound> links = new ArrayList<>();
        @Nullable CompletableFuture<Link> fault;
        int dials;

        Node(String id) {
            this.id = id;
        }

        void refuse(ErrorCode code) {
            fault = CompletableFuture.failedFuture(MpregException.of(code, "refused by " + id));
            List.copyOf(links).forEach(link -> link.closed("reset"));
            links.clear();
        }

        @Override
        public CompletionStage<Link> open(Link.Inbound inbound) {
            dials++;
            if (fault != null) {
                return fault;
            }
            links.add(inbound);
            return CompletableFuture.completedFuture(
                    new Link() {
                        @Override
                        public void send(byte[] frame) {
                            Fields request = Fields.of(Json.parse(frame));
                            if (request.text("op").equals("queue.info")) {
                                var unused =
                                        info.thenAccept(fields -> reply(inbound, request, fields));
                            } else {
                                reply(inbound, request, Map.of("node", id));
                            }
                        }

                        @Override
                        public void close() {
                            links.remove(inbound);
                        }
                    });
        }

        private void reply(Link.Inbound to, Fields request, Map<String, String> fields) {
            Map<String, String> all = new HashMap<>(Map.of("op", "ok", "id", request.text("id")));
            all.putAll(fields);
            threads.after(Duration.ofMillis(1), () -> to.frame(Json.write(all)));
        }

        @Override
        public Attachment attachment() {
            return Attachment.REMOTE;
        }

        @Override
        public String target() {
            return id;
        }
    }

    private CompletionStage<Fields> start() {
        CompletionStage<Fields> waiting = connection.request(Request.op("ping"));
        connection.start(PushHandler.NONE);
        return waiting;
    }

    private void assertOnlyLinkAfter(long millis, Node expected) {
        threads.pass(Duration.ofMillis(millis));
        assertThat(connection.state()).isEqualTo(ConnectionState.CONNECTED);
        assertThat(connection.node().node()).isEqualTo(expected.id);
        assertThat(a.links.size() + b.links.size() + c.links.size()).isOne();
    }

    @Test
    void aSilentNodeDoesNotDelayTheWayToTheLeader() {
        a.fault = new CompletableFuture<>();
        info.complete(Map.of("leader", "c"));
        start();
        assertOnlyLinkAfter(10, c);
    }

    @Test
    void afterTheLeadersCrashItWaitsForTheElection() {
        info.complete(Map.of("leader", "b"));
        start();
        assertOnlyLinkAfter(10, b);

        info = new CompletableFuture<>();
        b.refuse(ErrorCode.UNAVAILABLE);
        threads.pass(Duration.ofSeconds(3));
        info.complete(Map.of("leader", "c"));
        assertOnlyLinkAfter(10, c);
    }

    @Test
    void withoutALeaderAReachableNodeServesTheWaitingRequests() {
        a.fault = new CompletableFuture<>();
        CompletionStage<Fields> waiting = start();
        assertOnlyLinkAfter(4_010, b);
        assertThat(waiting).isCompleted();
    }

    @Test
    void aLeaderThatIsNotListedCostsNoWait() {
        info.complete(Map.of("leader", "d"));
        start();
        assertOnlyLinkAfter(10, a);
    }

    @Test
    void aMissingQueueCostsNoWait() {
        a.fault = new CompletableFuture<>();
        info.complete(Map.of("op", "error", "code", "MPREG-1404", "message", "no such queue"));
        start();
        assertOnlyLinkAfter(10, b);
    }

    @Test
    void aRefusedLoginFailsRequestsAtOnceAndIsNotRepeatedAtEveryNode() {
        List.of(a, b, c).forEach(node -> node.refuse(ErrorCode.NOT_AUTHENTICATED));
        assertThat(start()).isCompletedExceptionally();
        threads.pass(Duration.ofMinutes(1));
        assertThat(b.dials).isOne();

        a.fault = null;
        assertOnlyLinkAfter(10_010, a);
    }

    @Test
    void aCloseDuringTheSearchLeavesNoLink() {
        start();
        threads.pass(Duration.ofSeconds(1));
        connection.close();
        assertThat(List.of(a, b, c)).allMatch(node -> node.links.isEmpty());
        threads.pass(Duration.ofMinutes(1));
        assertThat(List.of(a, b, c)).allMatch(node -> node.dials == 1);
    }
}
