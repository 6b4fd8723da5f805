package io.mpreg.engine.federation.graph;

import io.mpreg.api.federation.FederationPlan.Edge;
import io.mpreg.api.federation.HopStrategy;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jgrapht.Graph;
import org.jgrapht.GraphPath;
import org.jgrapht.Graphs;
import org.jgrapht.alg.interfaces.ShortestPathAlgorithm.SingleSourcePaths;
import org.jgrapht.alg.shortestpath.DijkstraShortestPath;
import org.jgrapht.alg.shortestpath.SuurballeKDisjointShortestPaths;
import org.jgrapht.graph.DefaultWeightedEdge;
import org.jgrapht.graph.SimpleDirectedWeightedGraph;

/**
 * The routes through one state of the graph. It is also the route cache: a route is computed at its
 * first use, and any change or refresh of the graph replaces the whole finder.
 *
 * <p>Each cluster is two vertices, its entry and its exit, with one edge between them. Paths that
 * share no edge therefore share no cluster.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
final class PathFinder {

    private static final String EXIT = ">";
    private static final int DISJOINT_PATHS = 2;

    /** The surcharge on an avoided link, which exceeds the cost of any detour. */
    private static final double LAST_RESORT = 1e12;

    /** Multiples of this number spread evenly over the interval from 0 to 1. */
    private static final double GOLDEN_RATIO = 0.6180339887498949;

    private final String self;
    private final List<Edge> edges;
    private final int maxHops;
    private final Set<String> reachable;
    private final Map<Cost, SingleSourcePaths<String, DefaultWeightedEdge>> trees =
            new EnumMap<>(Cost.class);
    private final Map<Key, Choice> cache = new ConcurrentHashMap<>();

    private enum Cost {
        HOPS,
        HOPS_AVOIDING,
        WEIGHT;

        /* Whole numbers keep rounding errors out of Suurballe's reduced costs. */
        double of(Edge edge) {
            return (this == WEIGHT ? Math.rint(edge.weight() * 1_000) + 1 : 1)
                    + (this != HOPS && edge.avoided() ? LAST_RESORT : 0);
        }
    }

    private record Key(String target, HopStrategy strategy) {}

    private record Route(List<String> clusters, double cost) {}

    /** The paths to a target, and the share of balanced traffic for the second one. */
    private record Choice(List<List<String>> paths, double secondShare, AtomicLong turns) {}

    PathFinder(String self, List<Edge> edges, int maxHops) {
        this.self = self;
        this.edges = List.copyOf(edges);
        this.maxHops = maxHops;
        Set<String> targets = new TreeSet<>();
        edges.forEach(edge -> targets.add(edge.to()));
        targets.removeIf(
                target -> target.equals(self) || tree(Cost.HOPS).getWeight(target) > maxHops);
        reachable = Collections.unmodifiableSet(targets);
    }

    List<Edge> edges() {
        return edges;
    }

    Set<String> reachable() {
        return reachable;
    }

    /** Returns the paths for the next message. */
    List<List<String>> paths(String target, HopStrategy strategy) {
        if (!reachable.contains(target)) {
            return List.of();
        }
        Choice choice = choice(target, strategy);
        if (strategy != HopStrategy.LOAD_BALANCED) {
            return choice.paths();
        }
        double draw = (choice.turns().incrementAndGet() * GOLDEN_RATIO) % 1;
        return List.of(choice.paths().get(draw < choice.secondShare() ? 1 : 0));
    }

    /** Returns all paths that a strategy uses to a reachable target. */
    List<List<String>> allPaths(String target, HopStrategy strategy) {
        return choice(target, strategy).paths();
    }

    private Choice choice(String target, HopStrategy strategy) {
        Key key = new Key(target, strategy);
        Choice cached = cache.get(key);
        return cached != null ? cached : cache.computeIfAbsent(key, this::compute);
    }

    private synchronized Choice compute(Key key) {
        List<Route> routes =
                switch (key.strategy()) {
                    case SHORTEST_PATH -> List.of(cheapest(key.target(), Cost.HOPS_AVOIDING));
                    case LOWEST_LATENCY -> List.of(cheapest(key.target(), Cost.WEIGHT));
                    case LOAD_BALANCED -> disjoint(key.target(), LAST_RESORT);
                    case REDUNDANT_PATHS -> disjoint(key.target(), Double.MAX_VALUE);
                };
        double first = routes.get(0).cost();
        return new Choice(
                routes.stream().map(Route::clusters).toList(),
                routes.size() == 1 ? 0 : first / (first + routes.get(1).cost()),
                new AtomicLong());
    }

    private Route cheapest(String target, Cost cost) {
        Route best = route(tree(cost).getPath(target));
        return best.clusters().size() <= maxHops ? best : route(tree(Cost.HOPS).getPath(target));
    }

    private List<Route> disjoint(String target, double maxCost) {
        List<Route> routes =
                new SuurballeKDisjointShortestPaths<>(tree(Cost.WEIGHT).getGraph())
                        .getPaths(self + EXIT, target, DISJOINT_PATHS).stream()
                                .map(PathFinder::route)
                                .filter(
                                        route ->
                                                route.clusters().size() <= maxHops
                                                        && route.cost() < maxCost)
                                .sorted(Comparator.comparingDouble(Route::cost))
                                .toList();
        return routes.size() == DISJOINT_PATHS ? routes : List.of(cheapest(target, Cost.WEIGHT));
    }

    private static Route route(GraphPath<String, DefaultWeightedEdge> path) {
        return new Route(
                path.getVertexList().stream().filter(vertex -> !vertex.endsWith(EXIT)).toList(),
                path.getWeight());
    }

    private SingleSourcePaths<String, DefaultWeightedEdge> tree(Cost cost) {
        return trees.computeIfAbsent(
                cost, by -> new DijkstraShortestPath<>(graph(by)).getPaths(self + EXIT));
    }

    private Graph<String, DefaultWeightedEdge> graph(Cost cost) {
        Graph<String, DefaultWeightedEdge> graph =
                new SimpleDirectedWeightedGraph<>(null, DefaultWeightedEdge::new);
        graph.addVertex(self + EXIT);
        for (Edge edge : edges) {
            if (!graph.containsVertex(edge.to())) {
                Graphs.addEdgeWithVertices(graph, edge.to(), edge.to() + EXIT, 0);
            }
            Graphs.addEdgeWithVertices(graph, edge.from() + EXIT, edge.to(), cost.of(edge));
        }
        return graph;
    }
}
