package io.mpreg.wire.federation;

import io.mpreg.api.federation.FederationPlan;
import io.mpreg.api.federation.HopStrategy;
import io.mpreg.wire.Fields;
import java.util.Map;

/** A {@link FederationPlan} as a JSON object. */
public final class PlanForm {

    private PlanForm() {}

    public static Map<String, Object> write(FederationPlan plan) {
        return Map.of(
                "cluster",
                plan.cluster(),
                "clusters",
                plan.clusters(),
                "edges",
                plan.edges().stream().map(PlanForm::write).toList(),
                "routes",
                plan.routes().stream().map(PlanForm::write).toList(),
                "warnings",
                plan.warnings(),
                "text",
                plan.text(),
                "dot",
                plan.dot());
    }

    private static Map<String, Object> write(FederationPlan.Edge edge) {
        return Map.of(
                "from",
                edge.from(),
                "to",
                edge.to(),
                "latencyMs",
                edge.latencyMs(),
                "reliability",
                edge.reliability(),
                "utilisation",
                edge.utilisation(),
                "weight",
                edge.weight(),
                "avoided",
                edge.avoided());
    }

    private static Map<String, Object> write(FederationPlan.Route route) {
        return Map.of(
                "target",
                route.target(),
                "strategy",
                route.strategy().name(),
                "path",
                route.path());
    }

    public static FederationPlan read(Fields plan) {
        return new FederationPlan(
                plan.text("cluster"),
                plan.texts("clusters"),
                plan.objects("edges").stream().map(PlanForm::edge).toList(),
                plan.objects("routes").stream().map(PlanForm::route).toList(),
                plan.texts("warnings"),
                plan.text("text"),
                plan.text("dot"));
    }

    private static FederationPlan.Edge edge(Fields edge) {
        return new FederationPlan.Edge(
                edge.text("from"),
                edge.text("to"),
                edge.number("latencyMs"),
                edge.number("reliability"),
                edge.number("utilisation"),
                edge.number("weight"),
                edge.flag("avoided"));
    }

    private static FederationPlan.Route route(Fields route) {
        return new FederationPlan.Route(
                route.text("target"),
                route.choice("strategy", HopStrategy.class, HopStrategy.SHORTEST_PATH),
                route.texts("path"));
    }
}
