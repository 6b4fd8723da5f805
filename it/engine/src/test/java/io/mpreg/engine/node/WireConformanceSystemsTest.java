package io.mpreg.engine.node;

import static io.mpreg.engine.node.WireJson.has;
import static io.mpreg.engine.node.WireJson.list;
import static io.mpreg.engine.node.WireJson.map;
import static io.mpreg.engine.node.WireJson.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.engine.RecordCopy;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Systems that start each other, and the views of their work, as the protocol promises them. */
@Tag("slow")
class WireConformanceSystemsTest {
    private static final String ECHO =
            "'commands':[{'name':'a','function':'mpreg.echo','args':[1]}]";

    @TempDir static Path folder;
    private static ThreadedNode node;

    private final WirePeer peer = node.peer();

    @BeforeAll
    static void start() {
        node =
                new ThreadedNode(
                        folder,
                        settings ->
                                RecordCopy.of(settings)
                                        .with(
                                                "queue",
                                                RecordCopy.of(settings.queue())
                                                        .with("maxFanOut", 50)
                                                        .build())
                                        .build());
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @AfterEach
    void rest() {
        node.rest();
    }

    @ParameterizedTest
    @ValueSource(strings = {"FIRE_AND_FORGET", "AT_LEAST_ONCE"})
    void stopsACircleThroughAClientsFunction(String guarantee) {
        String topic = "ping." + guarantee;
        peer.ok("subscribe", "'patterns':['mpreg.monitoring.alert.*.call_circle']");
        peer.ok(
                "rpc.register",
                "'function':'f.%s','topics':['%s'],'publishTo':'%2$s'",
                guarantee,
                topic);
        assertThat(list(peer.ok("route.explain", "'topic':'%s'", topic), "receivers"))
                .asString()
                .contains("f." + guarantee);
        peer.ok("publish", "'topic':'%s','payload':0,'guarantee':'%s'", topic, guarantee);
        for (int i = 0; i < 10; i++) {
            Object invocation = peer.push("rpc.invoke", "'args':[%d]", i).get("invocation");
            peer.ok("rpc.return", "'invocation':'%s','value':%d", invocation, i + 1);
        }
        assertThat(text(peer.push("message"), "payload/message"))
                .contains(topic + " -> f." + guarantee + " -> " + topic, "10 calls");
        Map<String, Object> pairs = peer.ok("monitor.pairs", "");
        assertThat(list(pairs, "pairs"))
                .map(pair -> text(pair, "from") + ">" + text(pair, "to"))
                .contains("PUBSUB>RPC", "RPC>PUBSUB");
        assertThat(map(pairs, "pairs/0"))
                .containsKeys("count", "perSecond", "errorRate", "p50Ms", "p95Ms", "p99Ms");
    }

    @Test
    void shapesProgress() {
        assertThat(map(peer.ok("rpc.call", ECHO + ",'summary':true"), "outcomes/a/usage"))
                .containsKeys("cpuMs", "allocatedBytes");
        peer.ok("subscribe", "'patterns':['job.command.a.started','job.level.0.completed']");
        peer.ok(
                "rpc.call",
                ECHO + ",'progress':{'topic':'job','everyMs':50,'metadata':{'payload':[1]}}");
        assertThat(map(peer.push("message", "'payload':{'metadata':{'payload':[1]}}"), "payload"))
                .containsKey("estimatedMs");
        peer.push("message", "'topic':'job.level.0.completed'");
        peer.error(1400, "rpc.call", ECHO + ",'progress':{'topic':'job.*'}");
        peer.error(1403, "rpc.call", ECHO + ",'progress':{'topic':'mpreg.job'}");
    }

    @Test
    void showsACallThatWaitsForAnEvent() {
        String call =
                peer.ask(
                        "rpc.call",
                        "'commands':[{'name':'a','function':'mpreg.echo','args':[{'$event':'paid','field':'sum'}]}]");
        assertThat(map(peer.ok("monitor.active", "'system':'rpc','limit':1"), "operations/0"))
                .containsKeys(
                        "trackingId",
                        "correlationId",
                        "system",
                        "type",
                        "name",
                        "startedAt",
                        "node");
        peer.ok("publish", "'topic':'paid','payload':{'sum':7}");
        has(peer.ok(call), "'results':{'a':7}");
        has(
                peer.ok(
                        "monitor.search",
                        "'system':'pubsub','type':'message.published','topic':'paid.#','success':true,"
                                + "'node':'wire','since':0,'until':'2999-01-01T00:00Z','limit':5"),
                "'events':[{'topic':'paid'}]");
        has(
                peer.ok("transport.requests", "'limit':1"),
                "'requests':[{'op':'monitor.search','outcome':'ok'}]");
    }

    @Test
    void countsCopiesBeyondTheFanOut() {
        peer.ok("subscribe", "'patterns':['mpreg.queue.fan0.bound']");
        for (int i = 0; i < 52; i++) {
            peer.ok("queue.create", "'queue':'fan%d','durability':'MEMORY'", i);
            peer.ok(
                    "queue.bind",
                    "'queue':'fan%d','patterns':['fan'],'guarantee':'EXACTLY_ONCE'",
                    i);
        }
        peer.push("message", "'payload':{'guarantee':'EXACTLY_ONCE'}");
        assertThat(list(peer.ok("queue.sendVia", "'topic':'fan','payload':1"), "queues"))
                .hasSize(50);
        has(peer.ok("monitor.metrics", ""), "'metrics':{'queue.leftOut':2}");
    }

    @Test
    void readsAndWritesManyKeys() {
        has(
                peer.ok(
                        "cache.putAll",
                        "'region':'r','entries':{'a':1,'value':2},'ttlMs':900000,'tags':['t']"),
                "'stored':2");
        assertThat(map(peer.ok("cache.getAll", "'region':'r','keys':['a','b','value']"), "values"))
                .containsOnlyKeys("a", "value");
    }

    @Test
    void namesThePolicyThatLeavesNobody() {
        String policy =
                "'policy':'quick','pattern':'slow.#','kinds':['RPC'],'priorities':['NORMAL'],'preferLocal':true,"
                        + "'maxHops':1,'maxLatencyMs':0,'maxCost':5,'minReliability':0.5,'order':2";
        peer.ok("rpc.register", "'function':'slow.f'");
        has(peer.ok("route.policy.put", policy), "'created':true");
        assertThat(list(peer.ok("route.explain", "'topic':'slow.f','kind':'RPC'"), "excluded"))
                .asString()
                .contains("quick");
        Map<String, Object> listed = map(peer.ok("route.policies", ""), "policies/0");
        has(listed, policy);
        assertThat(listed).containsKeys("source", "applied");
        has(peer.ok("route.policy.remove", "'policy':'quick'"), "'removed':true");
    }
}
