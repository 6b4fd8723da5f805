package io.mpreg.api.federation;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The state of a cluster's federation.
 *
 * @param cluster this cluster
 * @param enabled whether federation is configured
 * @param mode the clusters from which it accepts links
 * @param gateway the node that holds the links now; empty if none does
 * @param links the configured and the accepted links, sorted by cluster
 * @param reachable the other clusters to which a path exists, sorted
 * @param queued the messages in the asked node's link queues, by target cluster
 * @since 0.2
 */
public record FederationStatus(
        String cluster,
        boolean enabled,
        FederationMode mode,
        String gateway,
        List<LinkStatus> links,
        List<String> reachable,
        Map<String, Long> queued) {

    public FederationStatus {
        links = List.copyOf(links);
        reachable = List.copyOf(reachable);
        queued = Map.copyOf(queued);
    }

    /** Returns the state of a cluster without federation. */
    public static FederationStatus disabled(String cluster) {
        return new FederationStatus(
                cluster,
                false,
                FederationMode.STRICT_ISOLATION,
                "",
                List.of(),
                List.of(),
                Map.of());
    }

    /** Returns the link to a neighbouring cluster. */
    public Optional<LinkStatus> link(String neighbour) {
        return links.stream().filter(link -> link.cluster().equals(neighbour)).findFirst();
    }
}
