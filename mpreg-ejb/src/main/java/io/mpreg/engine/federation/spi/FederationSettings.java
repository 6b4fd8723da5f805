package io.mpreg.engine.federation.spi;

import io.mpreg.api.federation.FederationMode;
import io.mpreg.api.federation.FederationRule;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * The settings of federation. All nodes of a cluster have the same, except for {@code gateway}. The
 * hop limit and the timeout are settings of the router.
 *
 * @param mode the clusters from which links are accepted
 * @param gateway whether this node may hold the links
 * @param links the terms of the configured links, by cluster
 * @param others the terms of the other links in the mode PERMISSIVE
 * @param rules the configured rules
 * @param heartbeat the interval of heartbeats and of dialling
 * @param silence the time without a frame after which a link is closed
 * @param queueDepth the capacity of a link queue, in messages
 * @param bufferBytes the bytes that may wait in memory for one link
 */
public record FederationSettings(
        FederationMode mode,
        boolean gateway,
        Map<String, NeighbourSettings> links,
        NeighbourSettings others,
        List<FederationRule> rules,
        Duration heartbeat,
        Duration silence,
        int queueDepth,
        long bufferBytes) {

    public FederationSettings {
        links = Map.copyOf(links);
        rules = List.copyOf(rules);
    }

    /** Returns the default settings of a gateway with these links and rules. */
    public static FederationSettings of(
            Map<String, NeighbourSettings> links, List<FederationRule> rules) {
        return new FederationSettings(
                FederationMode.EXPLICIT_BRIDGING,
                true,
                links,
                NeighbourSettings.of(),
                rules,
                Duration.ofSeconds(1),
                Duration.ofSeconds(10),
                100_000,
                32L << 20);
    }

    /** Returns the terms for a cluster. */
    public NeighbourSettings terms(String cluster) {
        return links.getOrDefault(cluster, others);
    }
}
