package io.mpreg.client.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Attachment;
import io.mpreg.client.ConnectionState;
import io.mpreg.client.link.Connector;
import io.mpreg.client.link.Link;
import io.mpreg.client.request.Request;
import io.mpreg.wire.Fields;
import io.mpreg.wire.json.Json;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

/** Requests keep their order, and none fails, when a node asks its client to leave. */
class ChangeOfLinksTest implements Connector, Link {
    private final ManualThreads threads = new ManualThreads();
    private final Connection connection = new Connection(this, ClientSettings.of("test"), threads);
    private final List<Link.Inbound> links = new ArrayList<>();
    private final Map<String, String> sent = new LinkedHashMap<>();

    @Override
    public CompletionStage<Link> open(Link.Inbound inbound) {
        links.add(inbound);
        sent.clear();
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
        sent.put(request.text("op"), request.text("id"));
        if (request.text("op").equals("second")) {
            ask("fourth");
        }
    }

    @Override
    public void close() {}

    private CompletionStage<Fields> ask(String op) {
        return connection.request(Request.op(op));
    }

    @Test
    void aRegistrationThatTheNodeCannotTakeYetIsRepeatedUntilItCan() {
        connection
                .registrations()
                .add(
                        new Restorable() {
                            @Override
                            public CompletionStage<?> restore() {
                                return connection.requestEarly(Request.op("subscribe"));
                            }

                            @Override
                            public String name() {
                                return "subscription 's'";
                            }
                        });
        connection.start(PushHandler.NONE);
        answer("hello");
        for (int i = 0; i < 3; i++) {
            links.get(0)
                    .frame(
                            Json.write(
                                    Map.of(
                                            "op",
                                            "error",
                                            "id",
                                            sent.remove("subscribe"),
                                            "code",
                                            "MPREG-1503",
                                            "message",
                                            "not current")));
            assertThat(connection.state()).isEqualTo(ConnectionState.CONNECTED);
            threads.pass(Duration.ofSeconds(1));
        }
        answer("subscribe");
        sent.clear();
        threads.pass(Duration.ofSeconds(2));
        assertThat(sent).doesNotContainKey("subscribe");
    }

    private void answer(String op) {
        links.get(links.size() - 1).frame(Json.write(Map.of("op", "ok", "id", sent.get(op))));
    }

    @Test
    void openRequestsEndOnTheOldLinkAndNewOnesWaitInOrderForTheNext() {
        connection.start(PushHandler.NONE);
        answer("hello");
        CompletionStage<Fields> open = ask("first");
        connection.drainLink();
        ask("second");
        ask("third");
        connection.request(Request.op("queue.ack").onLink(connection.epoch()));
        threads.pass(Duration.ofSeconds(1));
        assertThat(sent.keySet()).containsExactly("hello", "first", "queue.ack");

        answer("first");
        threads.pass(Duration.ofSeconds(1));
        answer("hello");
        assertThat(open).isCompleted();
        assertThat(sent.keySet()).containsExactly("hello", "second", "third", "fourth");
    }

    @Test
    void aLinkThatDrainsBeforeItIsReadyTakesNoRequest() {
        connection.start(PushHandler.NONE);
        ask("first");
        connection.drainLink();
        answer("hello");
        ask("third");
        assertThat(sent.keySet()).containsExactly("hello");

        threads.pass(Duration.ofSeconds(1));
        answer("hello");
        assertThat(sent.keySet()).containsExactly("hello", "first", "third");
    }

    @Test
    void aLinkWithoutAGreetingIsReplacedLongBeforeARequestTimesOut() {
        connection.start(PushHandler.NONE);
        threads.pass(Duration.ofSeconds(9));
        assertThat(links).hasSize(1);

        threads.pass(Duration.ofSeconds(3));
        assertThat(links).hasSize(2);
        answer("hello");
        assertThat(connection.state()).isEqualTo(ConnectionState.CONNECTED);
    }

    @Test
    void aLinkIsReplacedOnceAndNotAfterTheClose() {
        connection.start(PushHandler.NONE);
        answer("hello");
        links.get(0).closed("reset");
        assertThat(connection.state()).isEqualTo(ConnectionState.CONNECTING);
        threads.pass(Duration.ofSeconds(1));
        answer("hello");
        links.get(0).closed("reset again");
        assertThat(connection.state()).isEqualTo(ConnectionState.CONNECTED);

        connection.close();
        threads.pass(Duration.ofMinutes(1));
        assertThat(connection.state()).isEqualTo(ConnectionState.CLOSED);
        assertThat(links).hasSize(2);
    }
}
