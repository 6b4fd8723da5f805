package io.mpreg.network.fabric;

import io.mpreg.network.fabric.proof.ProofSettings;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The settings with which a node finds and reaches the others.
 *
 * @param url the URL at which the others reach this node
 * @param seeds URLs of other nodes
 * @param dns a URL whose host name has an address for each node
 * @param dataSource the JNDI name of the database with the table of members
 * @param failureTimeout the silence after which a member is excluded
 * @param proof the proof of membership
 * @param redialDelay the time for which a node that has said goodbye is not dialled
 */
public record FabricSettings(
        Optional<URI> url,
        List<URI> seeds,
        Optional<URI> dns,
        Optional<String> dataSource,
        Duration failureTimeout,
        ProofSettings proof,
        Duration redialDelay) {
    public FabricSettings {
        seeds = List.copyOf(seeds);
    }

    public static FabricSettings defaults() {
        return new FabricSettings(
                Optional.empty(),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                Duration.ofSeconds(5),
                ProofSettings.defaults(),
                Duration.ofSeconds(5));
    }

    /** Returns whether the node is meant to be a member of a cluster. */
    public boolean isClustered() {
        return url.isPresent() || !seeds.isEmpty() || dns.isPresent() || dataSource.isPresent();
    }
}
