package io.mpreg.engine.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Headers;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.EventDependency;
import io.mpreg.api.rpc.EventDependency.Operator;
import io.mpreg.api.rpc.Ref;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.rpc.RpcResult;
import io.mpreg.engine.session.SessionNode;
import io.mpreg.engine.session.WireClient;
import io.mpreg.wire.Fields;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.rpc.CallReader;
import io.mpreg.wire.rpc.CallWriter;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** All conditions of an awaited event apply with every strategy, and together with a delay. */
class EventConditionsTest {

    private static final EventDependency ORDER =
            EventDependency.on("e", EventDependency.Type.PUBSUB_MESSAGE, "orders.*");

    private final SessionNode node = new SessionNode();
    private final WireClient client = node.connect();

    private String call(Map<String, Object> event) {
        Map<String, Object> after = new LinkedHashMap<>(event);
        after.put("dependency", "e");
        after.put("type", "PUBSUB_MESSAGE");
        after.put("pattern", "orders.*");
        return client.ask(
                "rpc.call",
                "commands",
                List.of(
                        Map.of(
                                "name",
                                "a",
                                "function",
                                "mpreg.echo",
                                "args",
                                List.of(Map.of("$ref", "e")),
                                "after",
                                List.of(after))));
    }

    private void publish(Object payload) {
        client.ok("publish", "topic", "orders.x", "payload", payload);
    }

    @Test
    void everyStrategyAppliesTheCondition() {
        Map<String, Object> paid = Map.of("field", "paid", "equals", true);
        for (Map<String, Object> strategy :
                List.<Map<String, Object>>of(
                        Map.of(),
                        Map.of("strategy", "IMMEDIATE"),
                        Map.of("strategy", "CONDITIONAL"),
                        Map.of("strategy", "DELAYED", "delayMs", 50),
                        Map.of("delayMs", 50),
                        Map.of("batch", Map.of("count", 1)))) {
            Map<String, Object> event = new LinkedHashMap<>(strategy);
            event.put("condition", paid);
            String id = call(event);
            publish(Map.of("paid", false, "n", 1));
            node.time.advance(Duration.ofSeconds(1));
            node.settle();
            assertThat(client.hasReply(id)).as("%s", strategy).isFalse();
            publish(Map.of("paid", true, "n", 2));
            assertThat(client.hasReply(id))
                    .as("%s", strategy)
                    .isEqualTo(!strategy.containsKey("delayMs"));
            node.time.advance(Duration.ofMillis(50));
            node.settle();
            assertThat(client.replyTo(id).get("results").toString()).contains("n=2");
        }
    }

    @Test
    void allPartsOfAConditionMustHold() {
        String one = call(Map.of("condition", Map.of("field", "n", "greater", 4, "less", 6)));
        String several =
                call(
                        Map.of(
                                "condition",
                                List.of(
                                        Map.of("field", "n", "greater", 4),
                                        Map.of("field", "paid", "exists", true))));
        publish(Map.of("n", 9));
        publish(Map.of("n", 3, "paid", false));
        assertThat(client.hasReply(one) || client.hasReply(several)).isFalse();
        publish(Map.of("n", 5));
        assertThat(client.hasReply(one)).isTrue();
        assertThat(client.hasReply(several)).isFalse();
        publish(Map.of("n", 7, "paid", false));
        assertThat(client.hasReply(several)).isTrue();
    }

    @Test
    void invalidConditionsAreRefusedByFieldName() {
        refused("condition.equal", Map.of("field", "n", "greater", 4, "equal", 5));
        refused("condition", Map.of("field", "n"));
        refused("condition", "n");
        refused("condition.field", Map.of("field", 1, "equals", 1));
        refused("condition", Map.of("greater", true));
        refused("condition", Map.of("exists", "yes"));
    }

    private void refused(String field, Object condition) {
        Map<String, Object> reply = client.replyTo(call(Map.of("condition", condition)));
        assertThat(reply).containsEntry("code", "MPREG-1400");
        assertThat(((Map<?, ?>) reply.get("details")).get("field"))
                .isEqualTo("commands[0].after[0]." + field);
    }

    @Test
    void inJavaConditionsAddUpAndNeitherDelayNorBatchIsLost() {
        for (EventDependency event :
                List.of(
                        ORDER.when("state", Operator.EQUALS, "PAID")
                                .when("n", Operator.LESS, 6)
                                .delayed(Duration.ofMillis(50)),
                        ORDER.delayed(Duration.ofMillis(50))
                                .when("state", Operator.EQUALS, "PAID")
                                .when("n", Operator.LESS, 6),
                        ORDER.delayed(Duration.ofMillis(50))
                                .when("state", Operator.EQUALS, "PAID")
                                .when("n", Operator.LESS, 6)
                                .batch(1, Duration.ZERO))) {
            RpcRequest request =
                    RpcRequest.of(Command.of("a", "mpreg.echo", Ref.to("e")).after(event));
            assertApplied(request);
            byte[] stored = Json.write(new CallWriter(Codecs.plain()).of(request));
            assertApplied(CallReader.request(Fields.of(Json.parse(stored))));
        }
    }

    private static void assertApplied(RpcRequest request) {
        RpcFixture fixture = new RpcFixture(1);
        CompletableFuture<RpcResult> result = fixture.start(request);
        fixture.publish("orders.x", "{\"state\":\"OPEN\",\"n\":1}", Headers.NONE);
        fixture.publish("orders.x", "{\"state\":\"PAID\",\"n\":6}", Headers.NONE);
        fixture.publish("orders.x", "{\"state\":\"PAID\",\"n\":5}", Headers.NONE);
        fixture.advance(Duration.ofMillis(49));
        assertThat(result).isNotDone();
        fixture.advance(Duration.ofMillis(1));
        assertThat(result.join().result("a").toString()).contains("\"n\":5");
    }
}
