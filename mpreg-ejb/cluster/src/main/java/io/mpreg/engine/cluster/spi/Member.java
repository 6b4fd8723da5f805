package io.mpreg.engine.cluster.spi;

import java.util.Objects;

/**
 * One incarnation of a node, from its start to its end.
 *
 * @param node the node's stable id
 * @param incarnation a random number that is new at each start
 */
public record Member(String node, long incarnation) {
    public Member {
        Objects.requireNonNull(node, "node");
    }

    @Override
    public String toString() {
        return node + "/" + Long.toHexString(incarnation);
    }
}
