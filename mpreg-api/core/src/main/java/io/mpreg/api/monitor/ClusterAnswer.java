package io.mpreg.api.monitor;

import java.util.List;

/**
 * The merged answers of the members of a cluster.
 *
 * @param <T> the type of the items
 * @param items the items of the members that answered
 * @param unanswered the ids of the members that are silent or missing. A timeline also names other
 *     clusters as {@code cluster/*}, and their members as {@code cluster/node}
 * @since 0.2
 */
public record ClusterAnswer<T>(List<T> items, List<String> unanswered) {

    public ClusterAnswer {
        items = List.copyOf(items);
        unanswered = List.copyOf(unanswered);
    }
}
