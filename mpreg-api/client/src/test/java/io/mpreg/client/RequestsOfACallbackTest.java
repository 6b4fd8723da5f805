package io.mpreg.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Correlation;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.SendStrategy;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.topic.Publication;
import io.mpreg.wire.Fields;
import io.mpreg.wire.json.Json;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Requests of a listener, consumer or function began a new timeline, because the client did not
 * send the current correlation id.
 */
class RequestsOfACallbackTest {

    private static final String ID = "order-17";

    private static final Map<String, Consumer<RemoteMpregClient>> OPERATIONS =
            Map.of(
                    "publish",
                    client -> client.topics().publishAsync(Publication.on("a.b").payload(1)),
                    "queue.send",
                    client -> client.queues().sendAsync("q", QueueMessage.of(1)),
                    "queue.sendVia",
                    client ->
                            client.queues()
                                    .sendViaAsync(
                                            "a.b", QueueMessage.of(1), SendStrategy.FANOUT_ALL),
                    "rpc.call",
                    client -> client.rpc().callAsync("f", 1),
                    "rpc.submit",
                    client -> client.rpc().submitAsync(RpcRequest.of(Command.of("c", "f", 1))),
                    "cache.warm",
                    client -> client.cache("r").warmFromPeers());

    @ParameterizedTest
    @ValueSource(
            strings = {
                "publish",
                "queue.send",
                "queue.sendVia",
                "rpc.call",
                "rpc.submit",
                "cache.warm"
            })
    void carryItsCorrelationId(String op) throws Exception {
        Fields request =
                sent(client -> Correlation.run(ID, () -> OPERATIONS.get(op).accept(client)));
        assertThat(request.text("op")).isEqualTo(op);
        assertThat(request.text("correlationId")).isEqualTo(ID);
    }

    @Test
    void keepTheOneThatTheyName() throws Exception {
        Publication named = Publication.on("a.b").payload(1).correlationId("own");
        Fields request =
                sent(client -> Correlation.run(ID, () -> client.topics().publishAsync(named)));
        assertThat(request.text("correlationId")).isEqualTo("own");
    }

    /* Returns the first request after the greeting. */
    private static Fields sent(Consumer<RemoteMpregClient> action) throws Exception {
        try (RawServer server = new RawServer();
                RemoteMpregClient client =
                        MpregClients.connect(RemoteOptions.to(server.url().toString()))) {
            action.accept(client);
            server.accept();
            server.agree("mpreg.v1.json", new byte[0]);
            Deque<Fields> come = new ArrayDeque<>();
            while (come.isEmpty()) {
                Object frame = Json.parse(server.next().payload());
                for (Object one : frame instanceof List<?> several ? several : List.of(frame)) {
                    Fields request = new Fields((Map<?, ?>) one);
                    if (request.text("op").equals("hello")) {
                        String reply = "{\"op\":\"ok\",\"id\":\"" + request.text("id") + "\"}";
                        server.raw(RawServer.frame(0x81, reply.getBytes(UTF_8)));
                    } else {
                        come.add(request);
                    }
                }
            }
            return come.remove();
        }
    }
}
