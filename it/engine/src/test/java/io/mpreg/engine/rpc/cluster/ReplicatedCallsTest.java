package io.mpreg.engine.rpc.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregUnavailableException;
import io.mpreg.api.Payload;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.RpcClient;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.rpc.RpcResult;
import io.mpreg.config.NodeConfiguration;
import io.mpreg.engine.node.SimulatedNodes;
import io.mpreg.engine.system.NodeSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Durable requests on replicated queues outlive the node that accepted them and the node that ran
 * them.
 */
@Tag("slow")
class ReplicatedCallsTest {
    @TempDir Path data;
    private SimulatedNodes nodes;
    private final List<Object> runs = new ArrayList<>();

    @BeforeEach
    void create() {
        nodes = new SimulatedNodes(1, data, ReplicatedCallsTest::replicating).inMemory();
    }

    private static NodeSettings replicating(NodeSettings usual) {
        Map<String, String> keys =
                Map.of(
                        "mpreg.node.id",
                        usual.identity().node(),
                        "mpreg.node.data-dir",
                        usual.data().toString(),
                        "mpreg.queue.replicas",
                        "3");
        return NodeConfiguration.read(key -> Optional.ofNullable(keys.get(key))).node();
    }

    @AfterEach
    void stop() {
        nodes.close();
    }

    private RpcClient on(String node) {
        return nodes.client(node).rpc();
    }

    private static RpcRequest request(String id) {
        return RpcRequest.of(Command.of("one", "work", id)).requestId(id);
    }

    private void provide(String node) {
        on(node).register(
                        FunctionSpec.named("work"),
                        call -> {
                            runs.add(call.arg(0, String.class));
                            return "done";
                        });
    }

    @ParameterizedTest
    @CsvSource({"a,b,true", "b,c,true", "c,a,true", "a,b,false", "b,c,false", "c,a,false"})
    void requestsAndResultsSurviveTheEndOfAnyNode(String victim, String survivor, boolean killed) {
        nodes.start("a", "b", "c");
        RpcResult early =
                nodes.await(
                        on(victim)
                                .executeAsync(
                                        RpcRequest.of(Command.of("one", "mpreg.echo", "early"))
                                                .delivery(Guarantee.AT_LEAST_ONCE)));
        nodes.await(on(victim).submitAsync(request("waiting")));
        nodes.await(on(victim).submitAsync(request("cancelled")));
        var running =
                on(survivor)
                        .executeAsync(
                                RpcRequest.of(Command.of("one", "mpreg.sleep", 2000))
                                        .delivery(Guarantee.AT_LEAST_ONCE));
        nodes.advance(Duration.ofMillis(200));
        if (killed) {
            nodes.kill(victim);
        } else {
            nodes.stop(victim);
        }
        nodes.await(on(survivor).submitAsync(request("waiting")));
        assertThatThrownBy(
                        () ->
                                nodes.await(
                                        on(survivor)
                                                .submitAsync(
                                                        request("other").requestId("waiting"))))
                .hasMessageContaining("another workflow");
        assertThat(on(survivor).cancel("cancelled")).isTrue();
        provide(survivor);
        nodes.advance(Duration.ofSeconds(10));
        assertThat(nodes.await(running).successRate()).isEqualTo(100);
        assertThat(runs).containsExactly("waiting");
        assertThat(List.of("waiting", early.requestId()))
                .map(id -> on(survivor).result(id).orElseThrow().result("one").as(String.class))
                .containsExactly("done", "early");
    }

    @Test
    void requestsDoNotExpireBecauseClocksDiffer() {
        List<String> all = List.of("a", "b", "c");
        all.forEach(
                id ->
                        nodes.start(
                                nodes.network()
                                        .group(id)
                                        .clockOffset(Duration.ofDays(-2L * all.indexOf(id)))));
        nodes.advance(Duration.ofMillis(100));
        all.forEach(id -> nodes.await(on(id).submitAsync(request(id))));
        nodes.advance(Duration.ofSeconds(1));
        provide("a");
        nodes.advance(Duration.ofSeconds(10));
        assertThat(runs).containsExactlyInAnyOrderElementsOf(all);
    }

    @Test
    void anArgumentAndItsResultKeepTheirTextOnEveryNode() {
        nodes.start("a", "b", "c");
        Payload sent = Payload.json("{ \"$price\": 1e2, \"url\": \"a\\/b\" }");
        String id =
                nodes.await(
                        on("a").submitAsync(RpcRequest.of(Command.of("x", "mpreg.echo", sent))));
        nodes.advance(Duration.ofSeconds(2));
        for (String node : List.of("a", "b", "c")) {
            assertThat(on(node).result(id).orElseThrow().result("x").payload().text())
                    .isEqualTo(sent.text());
        }
    }

    @Test
    void tooFewNodesRefuseAndSayWhy() {
        nodes.start("a", "b");
        assertThatThrownBy(() -> nodes.await(on("b").submitAsync(request("x"))))
                .hasCauseInstanceOf(MpregUnavailableException.class)
                .hasMessageContaining("only the nodes [a, b]");
    }
}
