package io.mpreg.engine.route;

import java.util.List;

/**
 * The location of an interest, and the path to it.
 *
 * @param node the interest's node; empty for this node
 * @param cluster the cluster of that node; empty for this cluster
 * @param path the nodes on the path, including the last; empty for this node
 * @param federationPath the clusters on the path, including the last; empty within this cluster
 * @param latencyMs the measured latency in milliseconds
 * @param cost the cost of the path, without unit
 * @param reliability the share of messages that arrive, 0 to 1
 */
public record Reach(
        String node,
        String cluster,
        List<String> path,
        List<String> federationPath,
        double latencyMs,
        double cost,
        double reliability) {

    /** The location of interests on this node. */
    public static final Reach LOCAL = new Reach("", "", List.of(), List.of(), 0, 0, 1);

    public Reach {
        path = List.copyOf(path);
        federationPath = List.copyOf(federationPath);
    }

    public boolean isLocal() {
        return node.isEmpty() && cluster.isEmpty();
    }

    /** Returns the number of clusters on the path. */
    public int federationHops() {
        return federationPath.size();
    }
}
