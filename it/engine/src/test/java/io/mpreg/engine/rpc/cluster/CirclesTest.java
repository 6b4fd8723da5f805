package io.mpreg.engine.rpc.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Guarantee;
import io.mpreg.api.Headers;
import io.mpreg.api.Message;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.topic.ControlTopics;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.TopicClient;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Functions and topics that call each other in a circle. */
class CirclesTest extends ClusterFixture {

    private final List<String> calls = new ArrayList<>();

    private void relay(String node, String function, String from, String to) {
        rpc(node)
                .register(
                        FunctionSpec.named(function).topics(from).publishTo(to),
                        call -> calls.add(function));
    }

    private void publish(Publication publication) {
        nodes.client("c").topics().publishAsync(publication.correlationId("one"));
        pass(500);
    }

    @ParameterizedTest
    @ValueSource(strings = {"FIRE_AND_FORGET", "AT_LEAST_ONCE", "EXACTLY_ONCE"})
    void aCircleOverTwoNodesStopsAndIsNamed(Guarantee guarantee) {
        var alerts = events("c", ControlTopics.MONITORING_ALERT.withSecond("call_circle"));
        relay("a", "f", "ping", "pong");
        relay("b", "g", "pong", "ping");
        publish(Publication.on("ping").guarantee(guarantee));
        assertThat(calls).hasSize(10);
        assertThat(alerts)
                .singleElement()
                .extracting(Message::body)
                .asString()
                .contains("ping -> f -> pong -> g -> ping", "mpreg.router.max-hops");
        assertThat(nodes.client("a").monitor().metrics().get("rpc.triggers.circles"))
                .asString()
                .matches("1(.0)?");
    }

    @Test
    void theKeySetsTheNumberOfCalls() {
        keys.put("mpreg.router.max-hops", "3");
        nodes.start("d");
        relay("d", "f", "ping", "ping");
        publish(Publication.on("ping"));
        assertThat(calls).hasSize(3);
    }

    @Test
    void aFunctionThatPublishesByItselfIsStoppedInATraceToo() {
        TopicClient topics = nodes.client("a").topics();
        rpc("a").register(
                        FunctionSpec.named("f").topics("ping"),
                        call -> {
                            if (calls.size() < 50) {
                                topics.publishAsync(Publication.on("ping"));
                            }
                            return calls.add(call.headers().get(Headers.TRACE_PARENT).orElse(""));
                        });
        publish(
                Publication.on("ping")
                        .header(
                                Headers.TRACE_PARENT,
                                "00-" + "1".repeat(32) + "-" + "2".repeat(16) + "-01"));
        assertThat(calls).hasSize(10).allMatch(trace -> trace.contains("1".repeat(32)));
    }

    @Test
    void aFunctionThatHearsItsOwnEndIsStopped() {
        relay("a", "f", ControlTopics.Patterns.RPC_FUNCTION_COMPLETED, "out");
        call("b", Command.of("x", "mpreg.echo", 1));
        pass(500);
        assertThat(calls).hasSize(10);
    }

    @Test
    void aLongPipelineAndASharedCorrelationAreNoCircle() {
        for (int i = 0; i < 15; i++) {
            relay("a", "f" + i, "t" + i, "t" + (i + 1));
        }
        for (int i = 0; i < 12; i++) {
            publish(Publication.on("t0"));
        }
        assertThat(calls).hasSize(15 * 12);
    }
}
