package io.mpreg.engine.route;

import io.mpreg.api.MpregSystem;
import java.util.List;

/**
 * Where a message comes from, and the way it has taken between clusters.
 *
 * @param system the system that made it
 * @param cluster the cluster where it was made
 * @param path the clusters it has passed, the first one first
 */
public record Provenance(MpregSystem system, String cluster, List<String> path) {

    public Provenance {
        path = List.copyOf(path);
    }

    /** A message made here. */
    public static Provenance local(MpregSystem system, String cluster) {
        return new Provenance(system, cluster, List.of());
    }
}
