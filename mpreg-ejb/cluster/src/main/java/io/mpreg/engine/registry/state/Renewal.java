package io.mpreg.engine.registry.state;

/**
 * A node's request for the leader's changes and a lease. It also confirms the changes that the node
 * has.
 *
 * @param incarnation the incarnation of the registry that the node's copy is of; 0 for none
 * @param index the index that the node has applied
 * @param stored the index that it has on its disk
 * @param leaseMs the length of the lease, counted from the request. The node gives up any that
 *     would last longer.
 * @param patient true if the answer may wait for a change, for a quarter of the lease
 * @param stopping true if the node is about to stop
 */
public record Renewal(
        long incarnation,
        long index,
        long stored,
        long leaseMs,
        boolean patient,
        boolean stopping) {
    /**
     * The longest lease. It is shorter than the default time after which a silent member is
     * excluded.
     */
    public static final long LEASE_MS = 4_000;
}
