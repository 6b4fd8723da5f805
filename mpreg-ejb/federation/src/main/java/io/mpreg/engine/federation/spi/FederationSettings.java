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
 * @param mode {@code mpreg.federation.mode}: the accepted clusters: none, those with a link key, or
 *     ({@code PERMISSIVE}) any, with a warning. Default: {@code EXPLICIT_BRIDGING} with a link,
 *     else {@code STRICT_ISOLATION}.
 * @param gateway {@code mpreg.federation.gateway}: whether this node may hold the links
 * @param links the terms of the configured links, by cluster
 * @param others the terms of the other links in the mode PERMISSIVE
 * @param rules {@code mpreg.federation.rule.<name>}: a forwarding rule. See {@code
 *     docs/how-to/federation.md#rules}.
 * @param heartbeat {@code mpreg.federation.heartbeat}: the interval of heartbeats, which also paces
 *     connection attempts
 * @param silence {@code mpreg.federation.failure-timeout}: the time after which a silent link is
 *     closed. The minimum is three heartbeats, so a longer {@code heartbeat} can raise the default.
 * @param queueDepth {@code mpreg.federation.queue-depth}: the message limit of a link queue or
 *     holding queue. See {@code docs/how-to/federation.md#full-and-absent-queues}.
 * @param bufferBytes {@code mpreg.federation.buffer-bytes}: the send buffer of a link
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
