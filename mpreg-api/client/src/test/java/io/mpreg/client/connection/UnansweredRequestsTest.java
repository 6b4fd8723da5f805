package io.mpreg.client.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.Attachment;
import io.mpreg.api.ErrorCode;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.topic.Publication;
import io.mpreg.client.link.Connector;
import io.mpreg.client.link.Link;
import io.mpreg.client.request.Request;
import io.mpreg.client.topic.RemoteTopics;
import io.mpreg.wire.Fields;
import io.mpreg.wire.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;
import java.util.logging.Logger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A connection whose node has not answered a request yet, or never does. */
class UnansweredRequestsTest implements Connector, Link {
    private final ManualThreads threads = new ManualThreads();
    private final Connection connection = new Connection(this, ClientSettings.of("test"), threads);
    private final List<String> seen = new ArrayList<>();
    private Link.Inbound inbound;
    private boolean silent;

    @Override
    public CompletionStage<Link> open(Link.Inbound opened) {
        inbound = opened;
        return CompletableFuture.completedFuture(this);
    }

    @Override
    public Attachment attachment() {
        return Attachment.BRIDGED;
    }

    @Override
    public String target() {
        return "test";
    }

    @Override
    public void send(byte[] frame) {
        Fields request = Fields.of(Json.parse(frame));
        String op = request.text("op");
        String id = request.text("id");
        seen.add(op);
        if (op.equals("broken")) {
            throw new IllegalStateException("broken");
        } else if (op.equals("publish")) {
            inbound.frame(
                    Json.write(
                            Map.of(
                                    "op",
                                    "error",
                                    "id",
                                    id,
                                    "code",
                                    ErrorCode.FORBIDDEN.id(),
                                    "message",
                                    "not yours")));
        } else if (!silent && !op.equals("ignored")) {
            inbound.frame(Json.write(Map.of("op", "ok", "id", id)));
        }
    }

    @Override
    public void close() {
        seen.add("close");
    }

    @BeforeEach
    void connect() {
        connection.start(PushHandler.NONE);
    }

    @Test
    void closingWaitsForAReplyBehindUnconfirmedRequests() {
        connection.sendUnconfirmed(Request.op("ignored"), 1);

        connection.close();

        assertThat(seen).containsExactly("hello", "ignored", "ping", "close");
    }

    @Test
    void closingWithoutThatReplyLogsTheLoss() {
        Logger log = Logger.getLogger(UnconfirmedRequests.class.getName());
        List<String> lines = new ArrayList<>();
        connection.sendUnconfirmed(Request.op("ignored"), 1);
        silent = true;

        log.setFilter(line -> !lines.add(line.getMessage()));
        Thread.currentThread().interrupt();
        connection.close();
        log.setFilter(null);

        assertThat(Thread.interrupted()).isTrue();
        assertThat(lines).singleElement().asString().contains("are lost");
    }

    @Test
    void anUnconfirmedRequestDelaysAChangeOfLinksOnlyUntilTheTimeout() {
        connection.sendUnconfirmed(Request.op("ignored"), 1);
        connection.drainLink();
        threads.pass(connection.timeout().dividedBy(2));
        assertThat(seen).doesNotContain("close");

        threads.pass(connection.timeout());
        assertThat(seen).containsSubsequence("close", "hello");
    }

    @Test
    void anUnconfirmedRequestThatThrowsIsNotOpen() {
        assertThatThrownBy(() -> connection.sendUnconfirmed(Request.op("broken"), 1))
                .hasMessage("broken");

        assertThat(connection.openRequests()).isZero();
    }

    @Test
    void theBridgeThrowsTheRefusalOfAnUnconfirmedPublication() {
        RemoteTopics topics =
                new RemoteTopics(connection, Codecs.standard(getClass().getClassLoader()), null, 1);

        assertThatThrownBy(() -> topics.publishUnconfirmed(Publication.on("t")))
                .hasMessageContaining("not yours");
    }

    @Test
    void aWaitingThreadIsNotTakenForTheReply() throws Exception {
        Reply.Mapped<Object> reply = new Reply.Mapped<>(connection, value -> value);
        FutureTask<Object> result = new FutureTask<>(reply::get);
        Thread waiting = new Thread(result);
        waiting.start();
        while (!reply.equals(LockSupport.getBlocker(waiting))) {
            Thread.onSpinWait();
        }

        reply.finish();
        reply.arrived("reply");

        assertThat(result.get()).isEqualTo("reply");
    }
}
