package io.mpreg.engine.system;

import io.mpreg.api.NodeInfo;

/**
 * The identity of a node.
 *
 * @param node {@code mpreg.node.id}: the stable id of the node: 1 to 64 letters, digits, {@code _}
 *     and {@code -}. Default: the host name.
 * @param cluster {@code mpreg.node.cluster}: the id of the cluster, in the same form as a node id
 */
public record NodeIdentity(String node, String cluster) {

    private static final String VALID = "[A-Za-z0-9_-]{1,64}";

    public NodeIdentity {
        check("node", node);
        check("cluster", cluster);
    }

    private static void check(String name, String value) {
        if (!value.matches(VALID)) {
            throw new IllegalArgumentException(
                    name + " must be 1 to 64 letters, digits, '_' or '-', was '" + value + "'");
        }
    }

    public NodeInfo info() {
        String version = NodeIdentity.class.getPackage().getImplementationVersion();
        return new NodeInfo(node, cluster, version == null ? "development" : version);
    }
}
