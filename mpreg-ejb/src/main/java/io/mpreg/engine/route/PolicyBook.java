package io.mpreg.engine.route;

import io.mpreg.api.MpregLimitException;
import io.mpreg.api.route.RoutePolicyInfo.Source;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The routing policies of a node by name: those of its configuration, and those that operators put.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public final class PolicyBook {

    /** How many policies there may be. */
    static final int MAX_POLICIES = 1_000;

    /**
     * A policy and its place.
     *
     * @param order lower ones come first; among equals those that have been there longer
     */
    public record Entry(RoutingPolicy policy, int order, Source source) {}

    private final UnifiedRouter router;
    private final Map<String, Entry> entries = new LinkedHashMap<>();

    /**
     * @param configured those that are in force from the beginning
     */
    public PolicyBook(UnifiedRouter router, List<Entry> configured) {
        this.router = router;
        configured.forEach(entry -> entries.put(entry.policy.id(), entry));
        apply();
    }

    /**
     * Puts a policy in force, in place of one of the same id.
     *
     * @return whether there was none
     */
    public synchronized boolean put(Entry entry) {
        String id = entry.policy.id();
        if (!entries.containsKey(id) && entries.size() >= MAX_POLICIES) {
            throw MpregLimitException.of(
                    "the node has " + MAX_POLICIES + " routing policies", MAX_POLICIES);
        }
        boolean created = entries.put(id, entry) == null;
        apply();
        return created;
    }

    /** Takes a policy back; returns whether there was one. */
    public synchronized boolean remove(String id) {
        boolean removed = entries.remove(id) != null;
        if (removed) {
            apply();
        }
        return removed;
    }

    /** The policies in the order in which they are looked at. */
    public synchronized List<Entry> entries() {
        return entries.values().stream().sorted(Comparator.comparingInt(Entry::order)).toList();
    }

    private void apply() {
        router.policies(entries().stream().map(Entry::policy).toList());
    }
}
