package io.mpreg.engine.route;

import io.mpreg.api.MpregSystem;
import java.util.List;

/**
 * The origin of a message and its path between clusters.
 *
 * @param system the system that created it
 * @param cluster the cluster where it was created
 * @param path the clusters it has passed, in order
 */
public record Provenance(MpregSystem system, String cluster, List<String> path) {

    public Provenance {
        path = List.copyOf(path);
    }

    /** Returns the provenance of a message that has passed no other cluster. */
    public static Provenance local(MpregSystem system, String cluster) {
        return new Provenance(system, cluster, List.of());
    }
}
