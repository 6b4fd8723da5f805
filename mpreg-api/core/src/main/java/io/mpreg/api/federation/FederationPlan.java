package io.mpreg.api.federation;

import java.util.List;

/**
 * The graph of clusters as one cluster sees it, with its routes and the planner's findings.
 *
 * @param cluster the cluster whose view this is
 * @param clusters all known clusters, including this one and those that were lost recently
 * @param edges the links, one entry for each direction
 * @param routes the paths to each reachable cluster, for each strategy
 * @param warnings rules that form a circle or name an unreachable cluster, one sentence each
 * @param text the graph, routes and rules for a terminal
 * @param dot the graph and rules in the language of Graphviz
 * @since 0.2
 */
public record FederationPlan(
        String cluster,
        List<String> clusters,
        List<Edge> edges,
        List<Route> routes,
        List<String> warnings,
        String text,
        String dot) {

    /** Copies the lists. */
    public FederationPlan {
        clusters = List.copyOf(clusters);
        edges = List.copyOf(edges);
        routes = List.copyOf(routes);
        warnings = List.copyOf(warnings);
    }

    /**
     * One direction of a link, as last announced.
     *
     * @param from the cluster that has measured it
     * @param to its neighbour
     * @param latencyMs half the smoothed round trip
     * @param reliability the share of answered heartbeats
     * @param utilisation the used share of the link's capacity
     * @param weight the cost that routing minimises
     * @param avoided whether it is used only if there is no other way, because it flaps, is
     *     unreliable or is full
     */
    public record Edge(
            String from,
            String to,
            double latencyMs,
            double reliability,
            double utilisation,
            double weight,
            boolean avoided) {}

    /**
     * A path that a strategy uses.
     *
     * @param target the cluster at its end
     * @param strategy the strategy
     * @param path the clusters from the first neighbour to the target
     */
    public record Route(String target, HopStrategy strategy, List<String> path) {

        /** Copies the path. */
        public Route {
            path = List.copyOf(path);
        }
    }
}
