package io.mpreg.api;

import java.util.Objects;

/**
 * The identity of a node.
 *
 * <p><b>Threads.</b> Immutable.
 *
 * @param node the node's stable id
 * @param cluster its configured cluster id
 * @param version the version of MPREG that it runs
 * @since 0.1
 */
public record NodeInfo(String node, String cluster, String version) {
    public NodeInfo {
        Objects.requireNonNull(node, "node");
        Objects.requireNonNull(cluster, "cluster");
        Objects.requireNonNull(version, "version");
    }
}
