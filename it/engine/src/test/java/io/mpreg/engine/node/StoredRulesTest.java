package io.mpreg.engine.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregLimitException;
import io.mpreg.api.federation.FederationClient;
import io.mpreg.api.federation.FederationRule;
import io.mpreg.api.route.RoutePolicy;
import io.mpreg.api.route.RoutePolicyInfo;
import io.mpreg.api.route.RoutingClient;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.route.PolicyBook;
import io.mpreg.engine.session.spi.SessionClient;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Routing policies and federation rules that were put, as definitions of the registry. */
@Tag("slow")
class StoredRulesTest {

    private static final FederationRule RULE = FederationRule.of("quakes", "quakes.#").to("us");
    private static final FederationRule NEWS = FederationRule.of("news", "news.#");
    private static final List<String> THREE = List.of("a-1", "a-2", "a-3");

    private final SimulatedFederation world = new SimulatedFederation(1);

    @AfterEach
    void stop() {
        world.close();
    }

    private void start(List<String> nodes) {
        nodes.forEach(node -> world.start(node, SimulatedFederation.linked("")));
        world.until(
                () ->
                        nodes.stream()
                                .allMatch(
                                        node ->
                                                world.node(node).registry().stream()
                                                        .allMatch(
                                                                registry ->
                                                                        registry.status().current()
                                                                                && registry.status()
                                                                                                .voters()
                                                                                                .size()
                                                                                        >= nodes
                                                                                                .size())));
    }

    private FederationClient rules(String node) {
        return world.client(node).federation();
    }

    @Test
    void aChangeOfARuleBindsEveryNodeWhenItReturns() {
        start(THREE);
        assertThat(rules("a-1").put(RULE)).isTrue();
        assertThat(THREE).allMatch(node -> rules(node).rules().equals(List.of(RULE)));
        assertThat(rules("a-2").put(RULE.priority(1))).isFalse();
        assertThat(THREE).allMatch(node -> rules(node).rules().equals(List.of(RULE.priority(1))));
        assertThat(rules("a-3").remove("quakes")).isTrue();
        assertThat(THREE).allMatch(node -> rules(node).rules().isEmpty());
        assertThat(rules("a-1").remove("quakes")).isFalse();
    }

    @Test
    void aNodeThatIsCutOffRefusesChangesOfRulesAndRevivesNone() {
        start(THREE);
        rules("a-1").put(RULE);
        world.network().isolate("a-3");
        world.advance(5_000);
        rules("a-1").remove("quakes");
        assertThatThrownBy(() -> rules("a-3").put(NEWS))
                .isInstanceOfSatisfying(
                        MpregException.class,
                        e -> assertThat(e.code()).isEqualTo(ErrorCode.UNAVAILABLE))
                .hasMessageContaining("federation rule 'news'");
        assertThatThrownBy(() -> rules("a-3").remove("quakes"))
                .isInstanceOfSatisfying(
                        MpregException.class,
                        e -> assertThat(e.code()).isEqualTo(ErrorCode.UNAVAILABLE));
        world.network().heal();
        world.advance(5_000);
        assertThat(THREE).allMatch(node -> rules(node).rules().isEmpty());
    }

    @Test
    void repliesSayWhenAChangeIsProvisional() {
        start(List.of("a-1", "a-2"));
        WirePeer peer = new WirePeer();
        peer.open(
                world.node("a-1")
                        .sessions()
                        .open(new Caller("peer", "", Set.of(), Caller.Origin.REMOTE), peer));
        assertThat(changeAll(peer, "agreed")).noneMatch(reply -> reply.containsKey("provisional"));
        world.network().isolate("a-2");
        world.advance(10_000);
        assertThat(changeAll(peer, "alone"))
                .allSatisfy(reply -> assertThat(reply).containsEntry("provisional", true));

        rules("a-1").put(RULE);
        world.client("a-1").routing().put(RoutePolicy.of("both", "earlier"));
        world.advance(10);
        world.client("a-2").routing().put(RoutePolicy.of("both", "later"));
        world.network().heal();
        world.advance(10_000);
        for (String node : List.of("a-1", "a-2")) {
            assertThat(rules(node).rules()).containsExactly(RULE);
            assertThat(policies(node)).containsExactly(RoutePolicy.of("both", "later"));
        }
    }

    private List<Map<String, Object>> changeAll(WirePeer peer, String name) {
        return Stream.of(
                        Map.entry("route.policy.put", "'pattern':'t','policy':"),
                        Map.entry("route.policy.remove", "'policy':"),
                        Map.entry("federation.rule.put", "'pattern':'t','rule':"),
                        Map.entry("federation.rule.remove", "'rule':"))
                .map(
                        request -> {
                            String id =
                                    peer.ask(
                                            request.getKey(),
                                            request.getValue() + "'" + name + "'");
                            world.advance(1_000);
                            return peer.ok(id);
                        })
                .toList();
    }

    private List<RoutePolicy> policies(String node) {
        return world.client(node).routing().policies().stream()
                .map(RoutePolicyInfo::policy)
                .toList();
    }

    @Test
    void aLoneNodeKeepsItsChangesOverARestart(@TempDir Path data) {
        world.onDisk(data);
        start(List.of("a"));
        RoutingClient routing = world.client("a").routing();
        List<RoutePolicy> oldestFirst =
                Stream.of("z", "gone", "b").map(name -> RoutePolicy.of(name, "t")).toList();
        oldestFirst.forEach(routing::put);
        routing.remove("gone");
        rules("a").put(RULE);
        rules("a").put(NEWS);
        rules("a").remove("news");
        assertThat(((SessionClient) world.client("a")).hasProvisionalChanges()).isFalse();
        world.kill("a");
        start(List.of("a"));
        assertThat(policies("a")).containsExactly(oldestFirst.get(0), oldestFirst.get(2));
        assertThat(rules("a").rules()).containsExactly(RULE);
    }

    @Test
    void theNumberOfPoliciesIsLimited() {
        start(List.of("a"));
        RoutingClient routing = world.client("a").routing();
        IntStream.range(0, PolicyBook.MAX_POLICIES)
                .forEach(i -> routing.put(RoutePolicy.of("p" + i, "t")));
        assertThatThrownBy(() -> routing.put(RoutePolicy.of("more", "t")))
                .isInstanceOf(MpregLimitException.class);
        assertThat(routing.put(RoutePolicy.of("p0", "u"))).isFalse();
    }
}
