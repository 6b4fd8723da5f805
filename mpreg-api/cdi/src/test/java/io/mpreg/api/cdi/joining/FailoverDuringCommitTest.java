package io.mpreg.api.cdi.joining;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregUnavailableException;
import io.mpreg.api.cdi.Container;
import io.mpreg.api.cdi.fake.FakeServer;
import io.mpreg.client.RawServer;
import io.mpreg.wire.Fields;
import io.mpreg.wire.json.Json;
import jakarta.enterprise.inject.se.SeContainer;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** After a failover, the outcome of a transaction went only to a node that had not prepared it. */
class FailoverDuringCommitTest {
    private final FakeServer server = new FakeServer("h2");
    private ScriptedNode first;
    private ScriptedNode second;
    private SeContainer container;
    private MpregClient mpreg;

    @BeforeEach
    void sendInATransaction() throws Exception {
        first = new ScriptedNode("first");
        second = new ScriptedNode("second");
        container =
                Container.of(
                        Map.of(
                                "mpreg.client.transactions",
                                "JOIN",
                                "mpreg.client.url",
                                first.socket.url() + "," + second.socket.url()),
                        FakeServer.Required.class);
        mpreg = container.select(MpregClient.class).get();
        server.transaction.begin();
        mpreg.queues().send("q", 1);
        // This runs after the preparation.
        server.atFlush(
                () -> {
                    assertThatThrownBy(() -> mpreg.queues().list())
                            .isInstanceOf(MpregUnavailableException.class);
                    // The request fails before the client has moved.
                    for (int i = 0; i < 3_000 && mpreg.node().node().equals("first"); i++) {
                        LockSupport.parkNanos(10_000_000);
                    }
                    assertThat(mpreg.node().node()).isEqualTo("second");
                });
    }

    @AfterEach
    void stop() throws IOException {
        container.close();
        server.close();
        first.close();
        second.close();
    }

    @Test
    void theCommitReachesTheNodeThatPrepared() throws Exception {
        server.transaction.commit();
        assertThat(first.awaitOutcome()).isEqualTo("transaction.commit");
        assertThat(mpreg.node().node()).isEqualTo("second");
    }

    @Test
    void theRollbackReachesTheNodeThatPrepared() throws Exception {
        server.atFlush(
                () -> {
                    throw new IllegalStateException("constraint");
                });
        assertThatThrownBy(server.transaction::commit).hasRootCauseMessage("constraint");
        assertThat(first.awaitOutcome()).isEqualTo("transaction.rollback");
    }

    @Test
    void aTransactionThatIsSplitOverTwoNodesRollsBackOnBoth() throws Exception {
        server.atFlush(() -> mpreg.queues().send("q", 2));
        assertThatThrownBy(server.transaction::commit)
                .rootCause()
                .isInstanceOf(MpregUnavailableException.class)
                .hasMessageContainingAll("first", "second");
        assertThat(first.awaitOutcome()).isEqualTo("transaction.rollback");
        assertThat(second.awaitOutcome()).isEqualTo("transaction.rollback");
    }

    /** A node for one connection at a time, which {@code queue.list} breaks. */
    private static final class ScriptedNode {
        private static final int TEXT = 0x81;
        private static final int CLOSE = 0x88;

        final RawServer socket = new RawServer();
        private final String name;
        private final Set<String> prepared = ConcurrentHashMap.newKeySet();
        private final BlockingQueue<String> outcomes = new LinkedBlockingQueue<>();
        private volatile boolean closed;

        ScriptedNode(String name) throws IOException {
            this.name = name;
            Thread thread = new Thread(this::run, name);
            thread.setDaemon(true);
            thread.start();
        }

        String awaitOutcome() throws InterruptedException {
            return outcomes.poll(30, TimeUnit.SECONDS);
        }

        private void run() {
            while (!closed) {
                try {
                    serve();
                } catch (Exception e) {
                    System.getLogger(name)
                            .log(System.Logger.Level.DEBUG, "a connection has ended", e);
                }
            }
        }

        private void serve() throws Exception {
            socket.accept();
            socket.agree("mpreg.v1.json", new byte[0]);
            for (RawServer.Got got = socket.next(); got.opcode() == TEXT; got = socket.next()) {
                Object tree = Json.parse(got.payload());
                for (Object one : tree instanceof List<?> batch ? batch : List.of(tree)) {
                    socket.raw(answer(Fields.of(one)));
                }
            }
        }

        private byte[] answer(Fields request) {
            String op = request.text("op");
            if (op.equals("queue.list")) {
                return RawServer.frame(CLOSE, new byte[0]);
            }
            String transaction = request.text("transaction", "");
            boolean found = false;
            if (op.equals("transaction.prepare")) {
                prepared.add(transaction);
            } else if (prepared.remove(transaction)) {
                found = outcomes.add(op);
            }
            return RawServer.frame(
                    TEXT,
                    Json.write(
                            Map.of(
                                    "id",
                                    request.text("id"),
                                    "op",
                                    "ok",
                                    "node",
                                    name,
                                    "found",
                                    found)));
        }

        void close() throws IOException {
            closed = true;
            socket.close();
        }
    }
}
