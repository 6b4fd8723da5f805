package io.mpreg.engine.issues;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Headers;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.Ref;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.rpc.RpcResult;
import io.mpreg.engine.queue.MemoryStore;
import io.mpreg.engine.route.Routes;
import io.mpreg.engine.rpc.RpcFixture;
import io.mpreg.engine.rpc.RpcProbe;
import io.mpreg.engine.session.SessionNode;
import io.mpreg.engine.session.WireClient;
import io.mpreg.engine.topic.TopicName;
import io.mpreg.wire.Fields;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.rpc.CallReader;
import io.mpreg.wire.rpc.CallWriter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** An argument can refer to an event directly, without a named dependency. */
class EventsInArgumentsTest {

    private final RpcFixture fixture = new RpcFixture(1);

    @Test
    void aCommandWaitsForTheEventThatItsArgumentRefersTo() {
        Ref paid = Ref.event("orders.42.*");
        RpcRequest request =
                RpcRequest.of(
                        Command.of(
                                "a",
                                "mpreg.echos",
                                paid.field("amount"),
                                List.of(Map.of("who", paid.field("a.b").index(1))),
                                Ref.event("mpreg.queue.ship.completed")),
                        Command.of("event-0", "mpreg.echo", 1));
        byte[] sent = Json.write(new CallWriter(Codecs.plain()).of(request));
        for (RpcRequest one : List.of(request, CallReader.request(Fields.of(Json.parse(sent))))) {
            CompletableFuture<RpcResult> result = fixture.start(one);
            fixture.publish("orders.42.paid", "{\"amount\":7,\"a.b\":[0,\"ann\"]}", Headers.NONE);
            fixture.publish("orders.42.paid", "{\"amount\":8,\"a.b\":[]}", Headers.NONE);
            assertThat(result).isNotDone();
            fixture.publish("mpreg.queue.ship.completed", "{\"payload\":\"box\"}", Headers.NONE);
            assertThat(result.join().result("a")).hasToString("[7,[{\"who\":\"ann\"}],\"box\"]");
            assertThat(RpcProbe.awaitedEvents(fixture.engine)).isZero();
        }
    }

    @Test
    void eventReferencesWorkOverTheWire() {
        SessionNode node = new SessionNode();
        WireClient client = node.connect();
        Map<String, Object> event = Map.of("$event", "orders.#", "field", "amount");
        String id = client.ask("rpc.call", "commands", List.of(echo(event)));
        assertThat(client.hasReply(id)).isFalse();
        client.ok("publish", "topic", "orders.x", "payload", Map.of("amount", 7));
        assertThat(client.replyTo(id)).containsEntry("results", Map.of("a", 7L));
        Map<String, Object> quoted = Map.of("$lit", event);
        assertThat(client.ok("rpc.call", "commands", List.of(echo(quoted))))
                .containsEntry("results", Map.of("a", event));
        assertThat(client.error("rpc.call", "commands", List.of(echo(Map.of("$event", "a..b")))))
                .isEqualTo("MPREG-1400");
    }

    private static Map<String, Object> echo(Object argument) {
        return Map.of("name", "a", "function", "mpreg.echo", "args", List.of(argument));
    }

    @Test
    void aMapOfTheCallerThatLooksLikeAReferenceStaysAMap() {
        Map<String, Object> map = Map.of("$event", "orders.x", "field", "f");
        RpcRequest request = RpcRequest.of(Command.of("a", "mpreg.echo", map));
        byte[] sent = Json.write(new CallWriter(Codecs.plain()).of(request));
        RpcRequest read = CallReader.request(Fields.of(Json.parse(sent)));
        assertThat(Json.parse(fixture.run(read).result("a").payload().bytes())).isEqualTo(map);
    }

    @Test
    void explainNamesTheWaitingCommand() {
        CallNode node = new CallNode(new MemoryStore(), true);
        node.rpc.executeAsync(RpcRequest.of(Command.of("a", "mpreg.echo", Ref.event("orders.*"))));
        assertThat(
                        Routes.explain(node.router, TopicName.of("orders.x"), Optional.empty())
                                .receivers())
                .singleElement()
                .asString()
                .containsIgnoringCase("rpc")
                .contains("command 'a' waits for it");
    }
}
