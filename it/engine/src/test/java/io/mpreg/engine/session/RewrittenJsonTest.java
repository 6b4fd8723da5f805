package io.mpreg.engine.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.mpreg.api.Message;
import io.mpreg.api.MpregClient;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.cache.AtomicOperation;
import io.mpreg.api.cache.CacheClient;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.Refusal;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.Ref;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.rpc.RpcResult;
import io.mpreg.api.transaction.DeferredOperations;
import io.mpreg.engine.node.ThreadedNode;
import io.mpreg.wire.json.RawJson;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A JSON payload keeps its blanks, escapes, digits and repeated names over the JSON protocol. */
class RewrittenJsonTest {
    private static final String TEXT =
            "{ \"name\" : \"M\\u00fcller\\/\",\n \"$price\": [1e2, -0, 10.50], \"a\":1, \"a\":2 }";
    private static final Payload SENT = Payload.json(TEXT);

    private static ThreadedNode node;
    private static MpregClient client;

    private final DeferredOperations deferred =
            new DeferredOperations(Codecs.plain(), Clock.systemUTC());

    @BeforeAll
    static void start(@TempDir Path data) {
        node = ThreadedNode.withClients(data);
        client = node.bridged;
        client.rpc().register(FunctionSpec.named("first"), call -> call.args().get(0).payload());
        client.rpc()
                .register(FunctionSpec.named("named"), call -> call.kwargs().get("a").payload());
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    void inAQueueAndAsADeadLetter() throws Exception {
        client.queues().send("q", QueueMessage.of(SENT));
        assertThat(client.queues().browse("q", 1).get(0).payload().text()).isEqualTo(TEXT);
        CompletableFuture<String> delivered = new CompletableFuture<>();
        client.queues()
                .<Payload>consume(
                        ConsumerSpec.of("q").autoAck(false),
                        Payload.class,
                        delivery -> {
                            delivery.nack(Refusal.deadLetter("no")).toCompletableFuture().join();
                            delivered.complete(delivery.payload().text());
                        });
        assertThat(delivered.get(1, TimeUnit.MINUTES)).isEqualTo(TEXT);
        assertThat(client.queues().deadLetters("q", 1).get(0).payload().text()).isEqualTo(TEXT);
    }

    @Test
    void onATopic() throws Exception {
        CompletableFuture<Message<Payload>> got = new CompletableFuture<>();
        client.topics().<Payload>subscribe("t", Payload.class, got::complete);
        client.topics().publish("t", SENT);
        assertThat(got.get(1, TimeUnit.MINUTES).payload().text()).isEqualTo(TEXT);
    }

    @Test
    void inTheCache() {
        CacheClient cache = client.cache("c");
        cache.put("k", SENT);
        assertThat(cache.get("k").orElseThrow().payload().text()).isEqualTo(TEXT);
        assertThat(cache.getAll(List.of("k")).get("k").payload().text()).isEqualTo(TEXT);
        var swapped = cache.atomic("k", AtomicOperation.COMPARE_AND_SET, SENT, SENT);
        assertThat(swapped.oldValue().payload().text()).isEqualTo(TEXT);
        assertThat(swapped.newValue().payload().text()).isEqualTo(TEXT);
    }

    @Test
    void asAnArgumentAResultAndAPartOfAResult() {
        RpcResult result =
                client.rpc()
                        .execute(
                                RpcRequest.of(
                                        Command.of("a", "first", SENT),
                                        Command.of("b", "named").kwarg("a", Ref.to("a")),
                                        Command.of("c", "first", Ref.to("a").field("$price"))));
        assertThat(result.outcomes().get("a").value().orElseThrow().payload().text())
                .isEqualTo(TEXT);
        assertThat(result.result("b").payload().text()).isEqualTo(TEXT);
        assertThat(result.result("c").payload().text()).isEqualTo("[1e2, -0, 10.50]");
    }

    @Test
    void asAnArgumentThatIsNotQuoted() {
        Command command = Command.of("a", "first", new RawJson(SENT.bytes()));
        assertThat(client.rpc().execute(RpcRequest.of(command)).result("a").payload().text())
                .isEqualTo(TEXT);
    }

    @Test
    void aReferenceInDataIsData() {
        for (String text : List.of("{\"a\":{\"$ref\":\"#/b\"}}", "{\"\\u0024ref\":\"#/b\"}")) {
            assertThat(first(Payload.json(text)).text()).isEqualTo(text);
        }
        assertThat(first(Map.of("a", Map.of("$ref", "#/b"))).text())
                .isEqualTo("{\"a\":{\"$ref\":\"#/b\"}}");
    }

    private static Payload first(Object argument) {
        return client.rpc()
                .execute(RpcRequest.of(Command.of("a", "first", argument)))
                .result("a")
                .payload();
    }

    @Test
    void inADurableRequest() {
        String id = client.rpc().submit(RpcRequest.of(Command.of("a", "first", SENT)));
        assertThat(resultOf(id)).isEqualTo(TEXT);
    }

    @Test
    void inATransaction() {
        var call = deferred.call(RpcRequest.of(Command.of("a", "first", SENT)).requestId("r"));
        Ulid id = call.id();
        client.transactions()
                .prepare(id, List.of(deferred.send("tx", QueueMessage.of(SENT)), call));
        client.transactions().commit(id);
        assertThat(node.direct.queues().browse("tx", 1).get(0).payload().text()).isEqualTo(TEXT);
        assertThat(resultOf("r")).isEqualTo(TEXT);
    }

    private static String resultOf(String id) {
        return await().until(() -> client.rpc().result(id), Optional::isPresent)
                .orElseThrow()
                .result("a")
                .payload()
                .text();
    }
}
