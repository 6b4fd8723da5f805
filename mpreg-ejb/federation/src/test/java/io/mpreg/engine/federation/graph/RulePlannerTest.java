package io.mpreg.engine.federation.graph;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.federation.FederationKind;
import io.mpreg.api.federation.FederationPlan;
import io.mpreg.api.federation.FederationRule;
import io.mpreg.wire.federation.FederationForms;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The planner refuses circles, permits two-way rules and meshes, and draws the graph. */
class RulePlannerTest {

    private static final FederationRule QUAKES = FederationRule.of("quakes", "quake.#");

    private final LinkedGraphs net = new LinkedGraphs();

    @BeforeEach
    void link() {
        net.link("a-b:10 b-c:20");
    }

    private void put(String cluster, FederationRule rule) {
        net.at(cluster).planner().check(rule);
        net.at(cluster).rules(List.of(rule));
        net.advance(0);
    }

    @Test
    void aRuleForItsOwnClusterIsRefused() {
        assertThatThrownBy(() -> put("a", QUAKES.to("a", "b")))
                .hasMessageContaining("a is this cluster");
    }

    @Test
    void onlyTheRuleThatClosesAOneWayRingIsRefused() {
        put("a", QUAKES.to("b"));
        put("b", QUAKES.to("a"));
        put("b", QUAKES.to("c"));
        assertThatThrownBy(() -> put("c", QUAKES.to("a")))
                .isInstanceOf(MpregRequestException.class)
                .hasMessageContaining("c (quakes) -> a (quakes) -> b (quakes) -> c");
        put("c", QUAKES.to("a").enabled(false));
        put("c", QUAKES.to("a").kinds(FederationKind.RPC));
        put("c", QUAKES.to("a").mapPrefix("", "c"));
        put("c", QUAKES);
        put("c", FederationRule.of("back", "#").to("b"));
        put("c", QUAKES.to("a"));
    }

    @Test
    void aRingIsFollowedThroughPrefixesAndShownInThePlan() {
        put("a", FederationRule.of("one", "x.#").to("b").mapPrefix("x", "y"));
        put("b", FederationRule.of("two", "y.*").to("c"));
        net.at("c")
                .rules(List.of(FederationRule.of("three", "*.strong").to("a").mapPrefix("y", "x")));
        assertThat(net.at("c").planner().plan().warnings())
                .singleElement()
                .asString()
                .contains("c (three) -> a (one) -> b (two) -> c");
    }

    @Test
    void thePlanShowsLinksRulesAndRoutes() {
        put("a", QUAKES.to("c", "z").kinds(FederationKind.PUBSUB));
        FederationPlan plan = net.at("a").planner().plan();
        assertThat(plan.text())
                .isEqualTo(
                        """
                a (this cluster)
                  +-- b  10.0 ms
                  rule quakes: quake.# to=c,z kinds=PUBSUB
                b
                  +-- a  10.0 ms
                  +-- c  20.0 ms
                c
                  +-- b  20.0 ms
                route a -> b
                route a -> b -> c
                warning: rule quakes names cluster z, to which there is no path now
                """);
        assertThat(plan.dot()).contains("\"b\" -> \"c\" [label=\"20.0 ms\"];");
        assertThat(
                        FederationForms.PLAN
                                .reply()
                                .fromBytes(FederationForms.PLAN.reply().toBytes(plan)))
                .isEqualTo(plan);
    }
}
