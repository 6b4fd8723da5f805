package io.mpreg.engine.route;

import io.mpreg.api.Priority;
import io.mpreg.engine.topic.TopicName;
import io.mpreg.engine.topic.TopicTable;
import io.mpreg.engine.topic.table.TrieTable;
import java.util.ArrayList;
import java.util.List;

/**
 * The ordered routing policies, indexed by pattern.
 *
 * <p><b>Threads.</b> Immutable.
 */
final class PolicyTable {

    /** A policy with its rank. */
    private record Ranked(int rank, RoutingPolicy policy) {}

    private final List<RoutingPolicy> list;
    private final TopicTable<Ranked> table = new TrieTable<>();
    private final Ranked fallback;
    private final boolean byPriority;

    PolicyTable(List<RoutingPolicy> list, RoutingPolicy fallback) {
        this.list = List.copyOf(list);
        for (int i = 0; i < list.size(); i++) {
            table.add(list.get(i).pattern(), new Ranked(i, list.get(i)));
        }
        this.fallback = new Ranked(Integer.MAX_VALUE, fallback);
        this.byPriority = list.stream().anyMatch(policy -> !policy.priorities().isEmpty());
    }

    List<RoutingPolicy> list() {
        return list;
    }

    /** Returns whether a message's priority matters. */
    boolean byPriority() {
        return byPriority;
    }

    /** Returns the first matching policy. */
    RoutingPolicy first(TopicName topic, MessageKind kind, Priority priority) {
        if (list.isEmpty()) {
            return fallback.policy;
        }
        Ranked[] first = {fallback};
        table.values(
                topic,
                ranked -> {
                    if (ranked.rank < first[0].rank && ranked.policy.fits(kind, priority)) {
                        first[0] = ranked;
                    }
                });
        return first[0].policy;
    }

    /** Returns all policy ids, including that of the fallback. */
    List<String> ids() {
        List<String> ids = new ArrayList<>();
        list.forEach(policy -> ids.add(policy.id()));
        ids.add(fallback.policy.id());
        return ids;
    }
}
