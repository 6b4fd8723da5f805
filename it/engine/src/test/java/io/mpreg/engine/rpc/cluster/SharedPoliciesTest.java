package io.mpreg.engine.rpc.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Priority;
import io.mpreg.api.route.RouteKind;
import io.mpreg.api.route.RoutePolicy;
import io.mpreg.api.route.RoutePolicyInfo;
import io.mpreg.api.route.RoutingClient;
import io.mpreg.api.rpc.FunctionSpec;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Routing policies on several nodes. */
@Tag("slow")
class SharedPoliciesTest extends ClusterFixture {

    private static final RoutePolicy STRICT =
            RoutePolicy.of("strict", "f")
                    .maxLatency(Duration.ZERO)
                    .kinds(RouteKind.RPC)
                    .priorities(Priority.BULK);

    private RoutingClient routing(String node) {
        return nodes.client(node).routing();
    }

    private List<RoutePolicy> policies(String node) {
        return routing(node).policies().stream().map(RoutePolicyInfo::policy).toList();
    }

    @Test
    void aPolicyThatLeavesNobodyIsNamedOnEveryNode() {
        serve("c", FunctionSpec.named("f"));
        routing("a").put(STRICT);
        assertThatThrownBy(
                        () ->
                                nodes.await(begin("b", request().priority(Priority.BULK)))
                                        .result("x"))
                .hasMessageContaining("policy 'strict'");
        assertThat(call("b")).isEqualTo("c");
        assertThat(routing("c").remove("strict")).isTrue();
        assertThat(routing("a").remove("strict")).isFalse();
        assertThat(outcome(begin("b", request().priority(Priority.BULK)))).isEqualTo("c");
    }

    @Test
    void policiesOutliveTheirNodeAndKeepTheirRank() {
        RoutePolicy later = RoutePolicy.of("later", "#");
        routing("a").put(STRICT);
        routing("b").put(later);
        assertThat(routing("a").put(STRICT.maxCost(2))).isFalse();
        nodes.stop("a");
        nodes.start("d");
        pass(2000);
        assertThat(policies("d")).containsExactly(STRICT.maxCost(2), later);
    }

    @Test
    void aChangeBindsEveryNodeWhenItReturns() {
        routing("a").put(STRICT);
        assertThat(List.of("a", "b", "c")).allMatch(node -> policies(node).equals(List.of(STRICT)));
        routing("b").remove("strict");
        assertThat(List.of("a", "b", "c")).allMatch(node -> policies(node).isEmpty());
    }

    @Test
    void aNodeThatIsCutOffRefusesChangesAndRevivesNothing() {
        routing("a").put(STRICT);
        nodes.network().isolate("a");
        pass(4000);
        RoutePolicy other = RoutePolicy.of("other", "x");
        routing("b").remove("strict");
        routing("b").put(other);
        assertThatThrownBy(() -> routing("a").put(RoutePolicy.of("refused", "x")))
                .isInstanceOfSatisfying(
                        MpregException.class,
                        e -> assertThat(e.code()).isEqualTo(ErrorCode.UNAVAILABLE))
                .hasMessageContaining("routing policy 'refused'");
        assertThatThrownBy(() -> routing("a").remove("other"))
                .isInstanceOfSatisfying(
                        MpregException.class,
                        e -> assertThat(e.code()).isEqualTo(ErrorCode.UNAVAILABLE));
        nodes.network().heal();
        pass(4000);
        assertThat(policies("a")).containsExactly(other).isEqualTo(policies("c"));
    }

    @Test
    void aRemovedPolicyStaysRemovedWhenANodeReturnsWithIt() {
        RoutePolicy kept = RoutePolicy.of("kept", "x");
        routing("a").put(STRICT);
        routing("a").put(kept);
        nodes.kill("c");
        pass(4000);
        routing("a").remove("strict");
        nodes.kill("a");
        nodes.kill("b");
        nodes.start("c");
        assertThat(policies("c")).containsExactly(STRICT, kept);
        nodes.start("a", "b");
        assertThat(List.of("a", "b", "c")).allMatch(node -> policies(node).equals(List.of(kept)));
    }

    @Test
    void aPolicyThatIsPutTakesThePlaceOfAConfiguredOne() {
        keys.put("mpreg.router.policy.own", "x");
        nodes.start("d");
        RoutePolicy earlier = RoutePolicy.of("earlier", "x");
        RoutePolicy own = RoutePolicy.of("own", "y");
        routing("a").put(earlier);
        assertThat(routing("d").put(own)).isFalse();
        assertThat(policies("d")).containsExactly(own, earlier);
        assertThat(routing("a").remove("own")).isTrue();
        assertThat(policies("d")).containsExactly(earlier);
    }

    @Test
    void aConfiguredPolicyReturnsWithItsNode() {
        keys.put("mpreg.router.policy.own", "x");
        nodes.start("d", "e");
        routing("d").remove("own");
        assertThat(policies("e")).isEmpty();
        nodes.stop("e");
        nodes.start("e");
        pass(2000);
        assertThat(policies("e")).hasSize(1);
    }
}
