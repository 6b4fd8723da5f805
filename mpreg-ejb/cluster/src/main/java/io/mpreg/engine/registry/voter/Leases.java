package io.mpreg.engine.registry.voter;

import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.registry.state.NodeRecord;
import io.mpreg.engine.registry.state.Renewal;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A leader's knowledge of each node: the changes that it has, and until when it may think itself
 * current. A node that has not asked this leader may hold a lease of an earlier one.
 *
 * <p><b>Threads.</b> Guarded by the leader's lock.
 */
final class Leases {
    /** The allowance for clocks that run at different speeds. */
    private static final long DRIFT_MS = 50;

    private final long began;
    private final Map<String, Holder> holders = new TreeMap<>();

    /**
     * A node's last request.
     *
     * @param follows true if its copy is of this registry
     * @param expiry a time by which every lease that it holds has run out
     */
    record Holder(Member member, Renewal renewal, boolean follows, long expiry) {}

    Leases(long now) {
        began = now;
    }

    void requested(Member from, Renewal renewal, boolean follows, long now) {
        holders.put(
                from.node(),
                new Holder(
                        from,
                        renewal,
                        follows,
                        renewal.leaseMs() == 0 ? now : now + renewal.leaseMs() + DRIFT_MS));
    }

    Optional<Holder> of(String node) {
        return Optional.ofNullable(holders.get(node));
    }

    Set<String> nodes() {
        return holders.keySet();
    }

    /** Returns whether a node holds no timed lease. */
    boolean hasRunOut(String node, long now) {
        return now >= of(node).map(Holder::expiry).orElse(began + Renewal.LEASE_MS + DRIFT_MS);
    }

    boolean hasStored(String node, long index) {
        return of(node).filter(one -> one.follows && one.renewal.stored() >= index).isPresent();
    }

    /**
     * Returns whether the nodes with a binding lease have stored a change. One or two voters can be
     * recovered from either copy, so both need what a tenure has confirmed.
     */
    boolean isStored(long index, Map<String, NodeRecord> records) {
        return records.entrySet().stream()
                .allMatch(
                        node ->
                                !node.getValue().lease().isBinding()
                                        || hasStored(node.getKey(), index));
    }

    /**
     * Returns whether every node has a change that the leader has applied at a time, or is not
     * current.
     */
    boolean binds(long index, long appliedAt, Map<String, NodeRecord> records, long now) {
        return Stream.concat(records.keySet().stream(), holders.keySet().stream())
                .allMatch(
                        node -> {
                            NodeRecord.Lease lease =
                                    records.getOrDefault(node, NodeRecord.NONE).lease();
                            if (lease.isBinding()) {
                                return hasStored(node, index);
                            }
                            // A later lease comes with the change.
                            return (lease == NodeRecord.Lease.NONE && !holders.containsKey(node))
                                    || hasRunOut(node, now)
                                    || now >= appliedAt + Renewal.LEASE_MS + DRIFT_MS
                                    || of(node).filter(
                                                    one ->
                                                            one.follows
                                                                    && one.renewal.index() >= index)
                                            .isPresent();
                        });
    }

    /** Forgets the nodes that have left and hold no lease, once the registry says so. */
    void tidy(Map<String, NodeRecord> records, Predicate<Member> present, long now) {
        holders.values()
                .removeIf(
                        one ->
                                !present.test(one.member)
                                        && now >= one.expiry
                                        && records.getOrDefault(one.member.node(), NodeRecord.NONE)
                                                        .lease()
                                                == NodeRecord.Lease.NONE);
    }
}
