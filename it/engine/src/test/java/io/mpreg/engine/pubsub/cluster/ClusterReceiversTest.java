package io.mpreg.engine.pubsub.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Guarantee;
import io.mpreg.api.Headers;
import io.mpreg.api.MpregSystem;
import io.mpreg.api.Payload;
import io.mpreg.api.Priority;
import io.mpreg.api.Ulid;
import io.mpreg.api.cache.CacheClient;
import io.mpreg.api.cache.RegionSpec;
import io.mpreg.api.route.Explanation;
import io.mpreg.api.route.RoutePolicy;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.EventDependency;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.Ref;
import io.mpreg.api.rpc.RpcClient;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.rpc.RpcResult;
import io.mpreg.api.topic.GroupChoice;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.engine.RecordCopy;
import io.mpreg.engine.cache.spi.CacheSettings;
import io.mpreg.engine.cache.spi.Invalidation;
import io.mpreg.engine.cache.spi.InvalidationTrigger;
import io.mpreg.engine.cluster.SimulatedNetwork;
import io.mpreg.engine.node.SimulatedNodes;
import io.mpreg.engine.route.MessageKind;
import io.mpreg.engine.route.Provenance;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.system.NodeSettings;
import io.mpreg.engine.topic.TopicName;
import io.mpreg.engine.topic.TopicPattern;
import io.mpreg.wire.json.Json;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The receivers of topics other than in-process subscribers, and their explanation. */
class ClusterReceiversTest extends ThreeNodes {
    private CompletionStage<RpcResult> waitOnA(EventDependency.Type type, String pattern) {
        RpcClient rpc = nodes.client("a").rpc();
        rpc.register(FunctionSpec.named("echo"), call -> call.arg(0, Integer.class));
        return rpc.executeAsync(
                RpcRequest.of(
                        Command.of("c", "echo", Ref.to("e"))
                                .after(EventDependency.on("e", type, pattern))));
    }

    @Test
    void aCommandHearsThePublicationsOfOtherNodesWithoutACatalogEntry() {
        CompletionStage<RpcResult> result = waitOnA(EventDependency.Type.PUBSUB_MESSAGE, "paid.*");
        nodes.await(nodes.node("a").router().announced());
        assertThat(metric("b", "cluster.interests")).isZero();
        on("b").publish("paid.1", 7);
        assertThat(nodes.await(result).result("c").as(Integer.class)).isEqualTo(7);
        settle();
        assertThat(on("b").publish("paid.1", 8).matched()).isZero();
    }

    @Test
    void aLaterMemberLearnsOfAWaitAndForgetsItWithItsNode() {
        waitOnA(EventDependency.Type.RPC_COMMAND, "r1:c.completed");
        nodes.start("d").advance(Duration.ofSeconds(1));
        assertThat(nodes.node("d").router().commandsAwaitedElsewhere()).isTrue();
        nodes.kill("a");
        nodes.advance(SimulatedNetwork.DETECTION);
        assertThat(nodes.node("d").router().commandsAwaitedElsewhere()).isFalse();
    }

    @Test
    void aTopicCallsAFunctionOnceInTheCluster() {
        List<Integer> calls = new ArrayList<>();
        Stream.of("a", "b", "c")
                .forEach(
                        node ->
                                nodes.client(node)
                                        .rpc()
                                        .register(
                                                FunctionSpec.named("count").topics("q"),
                                                call -> calls.add(call.arg(0, Integer.class))));
        settle();
        publish("a", "q", 0, 30);
        settle();
        assertThat(calls).containsExactlyInAnyOrderElementsOf(numbers(0, 30));
    }

    @Test
    void theProgressOfACommandIsHeardOnAnotherNode() {
        Heard heard = listen("b", "mpreg.rpc.command.*.completed");
        RpcClient rpc = nodes.client("a").rpc();
        rpc.register(FunctionSpec.named("one"), call -> 1);
        nodes.await(rpc.executeAsync(RpcRequest.of(Command.of("c", "one")).progress(true)));
        settle();
        assertThat(heard.messages).hasSize(1);
    }

    @Test
    void aChangeOfMembersIsHeardOnce() {
        Heard heard = listen("a", "mpreg.gossip.membership.#");
        UnifiedMessage event =
                new UnifiedMessage(
                        new Ulid(1, 2),
                        TopicName.of("mpreg.gossip.membership.left.d"),
                        MessageKind.CONTROL,
                        Guarantee.FIRE_AND_FORGET,
                        Priority.NORMAL,
                        Payload.NULL,
                        Headers.NONE,
                        Provenance.local(MpregSystem.TRANSPORT, "lab"),
                        0,
                        UnifiedMessage.NO_DEADLINE);
        Stream.of("a", "b", "c").forEach(node -> nodes.node(node).router().dispatch(event));
        settle();
        assertThat(heard.messages).hasSize(1);
    }

    @Test
    void aCacheRuleHearsPublicationsOfAllNodesButOnlyItsOwnCache() {
        nodes.close();
        nodes =
                new SimulatedNodes(2, data, ClusterReceiversTest::withRules)
                        .inMemory()
                        .start("a", "b");
        List<CacheClient> regions =
                List.of(nodes.client("a").cache("r"), nodes.client("b").cache("r"));
        regions.forEach(
                region -> region.configure(RegionSpec.defaults().mode(RegionSpec.Mode.LOCAL)));
        regions.forEach(region -> region.put("k", 1));
        nodes.client("a").cache("source").put("k", 1);
        settle();
        assertThat(regions)
                .extracting(region -> region.get("k", Integer.class).isPresent())
                .containsExactly(false, true);
        on("a").publish("prices.changed", 1);
        settle();
        assertThat(regions.get(1).get("k", Integer.class).isPresent()).isFalse();
    }

    private static NodeSettings withRules(NodeSettings all) {
        CacheSettings was = all.cache();
        List<InvalidationTrigger> rules =
                Stream.of("prices.#", "mpreg.cache.events.source.put")
                        .map(
                                on ->
                                        new InvalidationTrigger(
                                                TopicPattern.of(on), "r", Invalidation.key("k")))
                        .toList();
        CacheSettings cache = RecordCopy.of(was).with("triggers", rules).build();
        return RecordCopy.of(all).with("cache", cache).build();
    }

    @Test
    void aConnectionGetsItsReplyWhenAllNodesServeTheSubscription() {
        publish("b", "q", 0, 2);
        StringBuilder received = new StringBuilder();
        Consumer<byte[]> send =
                nodes.node("a")
                        .connect(
                                "app",
                                frame ->
                                        received.append(new String(frame, StandardCharsets.UTF_8)));
        for (String id : List.of("kept", "ended")) {
            send.accept(
                    Json.write(
                            Map.of(
                                    "op",
                                    "subscribe",
                                    "id",
                                    id,
                                    "subscription",
                                    id,
                                    "patterns",
                                    List.of("q"),
                                    "backlogSeconds",
                                    60)));
        }
        send.accept(Json.write(Map.of("op", "unsubscribe", "id", "3", "subscription", "ended")));
        assertThat(received).contains("\"removed\":true").doesNotContain("replayed");
        settle();
        publish("c", "q", 2, 3);
        settle();
        assertThat(received)
                .containsSubsequence(
                        "\"replayed\":2", "\"payload\":0", "\"payload\":1", "\"payload\":2")
                .containsOnlyOnce("\"payload\":0");
    }

    @Test
    void anExplanationNamesTheReceiversOfAllNodes() {
        listen("b", SubscriptionSpec.of("q.*").id("s1"));
        listen("c", SubscriptionSpec.of("#").group("g", GroupChoice.ROUND_ROBIN));
        Explanation all = nodes.client("a").explain("q.x");
        assertThat(all.receivers())
                .extracting(one -> one.id() + " " + one.node() + " " + one.pattern())
                .containsExactly("s1 b q.*", "g c #");
        assertThat(all.receivers().get(1).why())
                .contains("by way of [c]", "one member of the group");
        assertThat(all.path()).containsExactly("a", "b", "c");
        assertThat(nodes.client("a").explain("mpreg.x").excluded())
                .extracting(Explanation.Exclusion::node)
                .containsExactly("c");
    }

    @Test
    void aSilentNodeIsExplainedFromTheCatalog() {
        listen("b", "q");
        nodes.network().intercept((from, to, message) -> from.equals("b") ? null : message);
        assertThat(nodes.client("a").explain("q").receivers())
                .singleElement()
                .matches(one -> one.node().equals("b") && one.why().contains("does not answer"));
    }

    @Test
    void aPolicyKeepsMessagesOnTheirNodeAndTheExplanationSaysSo() {
        Heard near = listen("a", "q");
        Heard far = listen("b", SubscriptionSpec.of("q").id("far"));
        nodes.client("a").routing().put(RoutePolicy.of("near", "q").preferLocal(true));
        on("a").publish("q", 1);
        assertThat(nodes.client("a").explain("q").excluded())
                .extracting(one -> one.id() + ": " + one.reason())
                .containsExactly("far: policy 'near' prefers local receivers");
        assertThat(near.messages).hasSize(1);
        assertThat(far.messages).isEmpty();
    }
}
