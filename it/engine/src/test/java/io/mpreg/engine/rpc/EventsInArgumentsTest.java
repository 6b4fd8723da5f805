package io.mpreg.engine.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.Headers;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.codec.ValueCodec;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.CommandStatus;
import io.mpreg.api.rpc.Ref;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.rpc.RpcResult;
import io.mpreg.engine.queue.MemoryStore;
import io.mpreg.engine.route.Routes;
import io.mpreg.engine.session.SessionNode;
import io.mpreg.engine.session.WireClient;
import io.mpreg.engine.topic.TopicName;
import io.mpreg.wire.Fields;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.rpc.CallReader;
import io.mpreg.wire.rpc.CallWriter;
import java.time.Duration;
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
    void anArgumentCanWaitForAQueueAndACacheEntryWhateverTheirNames() {
        SessionNode node = new SessionNode();
        WireClient client = node.connect();
        client.ok("queue.create", "queue", "orders.eu");
        RpcRequest request =
                RpcRequest.of(
                        Command.of(
                                "a",
                                "mpreg.echos",
                                Ref.queue("orders.eu", "enqueued").field("n"),
                                Ref.cache("prices.eu", "book.* 17")));
        String id =
                client.ask(
                        "rpc.call",
                        "commands",
                        new CallWriter(Codecs.plain()).of(request).get("commands"));

        client.ok("queue.send", "queue", "orders.eu", "payload", Map.of("n", 1));
        client.ok("cache.put", "region", "prices.eu", "key", "book.a 17", "value", 2);
        client.ok("cache.put", "region", "prices", "key", "eu.book.* 17", "value", 3);
        assertThat(client.hasReply(id)).isFalse();
        client.ok("cache.put", "region", "prices.eu", "key", "book.* 17", "value", 4);

        assertThat(client.replyTo(id)).containsEntry("results", Map.of("a", List.of(1L, 4L)));
    }

    /** An argument that only a codec can open. */
    public record Parcel(Ref payment) {}

    @Test
    void aReferenceWaitsForItsOwnTimeAlsoInsideAnObject() {
        Ref paid = Ref.event("paid").within(Duration.ofSeconds(5)).field("amount");
        for (ValueCodec codec :
                List.of(Codecs.plain(), Codecs.standard(getClass().getClassLoader()))) {
            for (Object argument : List.of(paid, new Parcel(paid))) {
                byte[] sent =
                        Json.write(
                                new CallWriter(codec)
                                        .of(
                                                RpcRequest.of(
                                                        Command.of("a", "mpreg.echo", argument))));
                CompletableFuture<RpcResult> result =
                        fixture.start(CallReader.request(Fields.of(Json.parse(sent))));
                fixture.advance(Duration.ofSeconds(4));
                assertThat(result).isNotDone();
                fixture.advance(Duration.ofSeconds(1));
                assertThat(result.getNow(null).outcomes().get("a").status())
                        .isEqualTo(CommandStatus.TIMED_OUT);
            }
        }
    }

    @Test
    void aWrongTypeOrTimeoutOfAReferenceIsRefused() {
        WireClient client = new SessionNode().connect();
        for (Map<String, ?> wrong :
                List.of(
                        Map.of("$event", "a", "type", "QUEUE"),
                        Map.of("$event", "a", "timeoutMs", 0),
                        Map.of("$event", "a", "timeoutMs", "soon"))) {
            assertThat(client.error("rpc.call", "commands", List.of(echo(wrong))))
                    .isEqualTo("MPREG-1400");
        }
        List<?> disagreeing = List.of(Map.of("$event", "a"), Map.of("$event", "a", "timeoutMs", 5));
        assertThat(client.error("rpc.call", "commands", List.of(echo(disagreeing))))
                .isEqualTo("MPREG-1002");
        assertThatThrownBy(() -> Ref.to("a").within(Duration.ofDays(1)))
                .hasMessageContaining("refers to a command");
        assertThatThrownBy(() -> Ref.event("a").within(Duration.ZERO))
                .hasMessageContaining("at least 1 ms");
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
        RpcFixture node = RpcFixture.withTopics(new MemoryStore(), true);
        node.client.executeAsync(
                RpcRequest.of(Command.of("a", "mpreg.echo", Ref.event("orders.*"))));
        assertThat(
                        Routes.explain(node.router, TopicName.of("orders.x"), Optional.empty())
                                .receivers())
                .singleElement()
                .asString()
                .containsIgnoringCase("rpc")
                .contains("command 'a' waits for it");
    }
}
