package io.mpreg.network.fabric;

import io.mpreg.network.fabric.proof.ProofSettings;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The settings with which a node finds and reaches the others.
 *
 * @param url {@code mpreg.cluster.url}: the URL at which other nodes reach this one. Every member
 *     needs it.
 * @param seeds {@code mpreg.cluster.seeds}: the URLs of other nodes
 * @param dns {@code mpreg.cluster.dns}: a URL whose host name has an address for each node
 * @param dataSource {@code mpreg.cluster.data-source}: the JNDI name of the database with the table
 *     of members
 * @param witness {@code mpreg.cluster.witness}: the JNDI name of a database on a third machine,
 *     with which either of two nodes can take over. Queues that {@code mpreg.queue.replicas} does
 *     not match then get {@code auto}.
 * @param failureTimeout {@code mpreg.cluster.failure-timeout}: the time after which a silent member
 *     is excluded. It must be the same on all nodes.
 * @param proof the proof of membership
 * @param redialDelay {@code mpreg.cluster.redial-delay}: the pause before reconnecting to a node
 *     after its orderly stop
 */
public record FabricSettings(
        Optional<URI> url,
        List<URI> seeds,
        Optional<URI> dns,
        Optional<String> dataSource,
        Optional<String> witness,
        Duration failureTimeout,
        ProofSettings proof,
        Duration redialDelay) {
    public static final String WITNESS = "mpreg.cluster.witness";

    public FabricSettings {
        seeds = List.copyOf(seeds);
    }

    public static FabricSettings defaults() {
        return new FabricSettings(
                Optional.empty(),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Duration.ofSeconds(5),
                ProofSettings.defaults(),
                Duration.ofSeconds(5));
    }

    /** Returns whether the node is meant to be a member of a cluster. */
    public boolean isClustered() {
        return url.isPresent()
                || !seeds.isEmpty()
                || dns.isPresent()
                || dataSource.isPresent()
                || witness.isPresent();
    }
}
