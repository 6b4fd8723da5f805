package io.mpreg.engine.route;

import io.mpreg.api.MpregLimitException;
import io.mpreg.api.route.RoutePolicyInfo.Source;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The routing policies of a node by name, from its configuration and from operators.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public final class PolicyBook {

    public static final int MAX_POLICIES = 1_000;

    /**
     * A policy with its order and origin.
     *
     * @param order the rank, lowest first; among equals the older policy comes first
     */
    public record Entry(RoutingPolicy policy, int order, Source source) {}

    private final UnifiedRouter router;
    private final Map<String, Entry> entries = new LinkedHashMap<>();

    /** Creates the book and activates the configured policies. */
    public PolicyBook(UnifiedRouter router, List<Entry> configured) {
        this.router = router;
        configured.forEach(entry -> entries.put(entry.policy.id(), entry));
        apply();
    }

    /** Throws if a policy of an id would be one too many. */
    public synchronized void checkRoomFor(String id) {
        if (!entries.containsKey(id) && entries.size() >= MAX_POLICIES) {
            throw MpregLimitException.of(
                    "the node has " + MAX_POLICIES + " routing policies", MAX_POLICIES);
        }
    }

    /** Replaces all policies, given oldest first. */
    public synchronized void replace(List<Entry> all) {
        entries.clear();
        all.forEach(entry -> entries.put(entry.policy.id(), entry));
        apply();
    }

    /** Returns the policies in the order in which they are matched. */
    public synchronized List<Entry> entries() {
        return entries.values().stream().sorted(Comparator.comparingInt(Entry::order)).toList();
    }

    private void apply() {
        router.policies(entries().stream().map(Entry::policy).toList());
    }
}
