package io.mpreg.engine.rpc.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.Priority;
import io.mpreg.api.route.RouteKind;
import io.mpreg.api.route.RoutePolicy;
import io.mpreg.api.route.RoutePolicyInfo;
import io.mpreg.api.route.RoutingClient;
import io.mpreg.api.rpc.FunctionSpec;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Routing policies on several nodes. */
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
    void aNodeThatWasCutOffRevivesNothing() {
        routing("a").put(STRICT);
        nodes.network().isolate("a");
        pass(4000);
        routing("b").remove("strict");
        RoutePolicy other = RoutePolicy.of("other", "x");
        routing("a").put(other);
        nodes.network().heal();
        pass(4000);
        assertThat(policies("a")).containsExactly(other).isEqualTo(policies("c"));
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
