package io.mpreg.engine.federation.graph;

import io.mpreg.api.federation.FederationPlan;
import io.mpreg.api.federation.HopStrategy;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The drawings of a plan.
 *
 * @param self the cluster whose view it is
 * @param edges the links in both directions
 * @param rules the rules of every known cluster
 */
record PlanDrawing(
        String self, List<FederationPlan.Edge> edges, Map<String, List<RuleOutline>> rules) {

    String text(List<FederationPlan.Route> routes, List<String> warnings) {
        List<String> lines = new ArrayList<>();
        rules.forEach(
                (cluster, own) -> {
                    lines.add(cluster.equals(self) ? cluster + " (this cluster)" : cluster);
                    edges.stream()
                            .filter(edge -> edge.from().equals(cluster))
                            .forEach(edge -> lines.add("  +-- " + edge.to() + "  " + label(edge)));
                    own.forEach(rule -> lines.add("  rule " + rule.id() + ": " + rule));
                });
        Map<List<String>, List<HopStrategy>> byPath = new LinkedHashMap<>();
        routes.forEach(
                route ->
                        byPath.computeIfAbsent(route.path(), path -> new ArrayList<>())
                                .add(route.strategy()));
        byPath.forEach(
                (path, strategies) ->
                        lines.add(
                                "route "
                                        + self
                                        + " -> "
                                        + String.join(" -> ", path)
                                        + (strategies.size() == HopStrategy.values().length
                                                ? ""
                                                : "  " + strategies)));
        warnings.forEach(warning -> lines.add("warning: " + warning));
        return String.join("\n", lines) + "\n";
    }

    String dot() {
        List<String> lines = new ArrayList<>();
        rules.forEach(
                (cluster, own) -> {
                    List<String> label = new ArrayList<>(List.of(cluster));
                    own.forEach(rule -> label.add(rule.toString()));
                    lines.add(
                            quoted(cluster)
                                    + " [shape=box, label="
                                    + quoted(String.join("\n", label))
                                    + (cluster.equals(self) ? ", style=bold];" : "];"));
                });
        for (FederationPlan.Edge edge : edges) {
            lines.add(
                    quoted(edge.from())
                            + " -> "
                            + quoted(edge.to())
                            + " [label="
                            + quoted(label(edge))
                            + (edge.avoided() ? ", style=dashed];" : "];"));
        }
        return "digraph federation {\n  " + String.join("\n  ", lines) + "\n}\n";
    }

    private static String label(FederationPlan.Edge edge) {
        return String.format(
                Locale.ROOT, "%.1f ms%s", edge.latencyMs(), edge.avoided() ? ", avoided" : "");
    }

    private static String quoted(String text) {
        return "\"" + text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n") + "\"";
    }
}
