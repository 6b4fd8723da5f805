package io.mpreg.bench.jcache;

import io.mpreg.bench.Options;
import io.mpreg.bench.peer.PeerFacts;
import io.mpreg.bench.peer.PeerLibrary;
import io.mpreg.bench.peer.PeerNetwork;
import io.mpreg.bench.report.Lines;
import io.mpreg.bench.report.Series;
import io.mpreg.bench.server.BuildTree;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** A provider of JCache in a test server. {@link PeerNetwork} connects the nodes of the peers. */
enum JCacheProvider {
    MPREG("mpreg", "io.mpreg.jcache.MpregCachingProvider", PeerFacts.IN_MEMORY),
    CAFFEINE(
            "caffeine",
            "com.github.benmanes.caffeine.jcache.spi.CaffeineCachingProvider",
            PeerFacts.IN_MEMORY),
    HAZELCAST(
            "hazelcast",
            "com.hazelcast.cache.HazelcastMemberCachingProvider",
            "in the memory of an owner and one backup"),
    /** A client of the members of {@link #HAZELCAST}, with a near cache. */
    HAZELCAST_NEAR(
            "hazelcast",
            "com.hazelcast.client.cache.HazelcastClientCachingProvider",
            "in the memory of an owner and one backup"),
    INFINISPAN(
            "infinispan",
            "org.infinispan.jcache.embedded.JCachingProvider",
            "in the memory of all nodes");

    private final String library;
    private final String className;
    private final String durability;

    JCacheProvider(String library, String className, String durability) {
        this.library = library;
        this.className = className;
        this.durability = durability;
    }

    /** Returns MPREG, and those of some peers that are chosen and available. */
    static List<JCacheProvider> chosen(
            Path root, Options options, Lines lines, JCacheProvider... peers)
            throws IOException, InterruptedException {
        List<JCacheProvider> providers = new ArrayList<>(List.of(MPREG));
        for (JCacheProvider peer : peers) {
            if (!options.measures(peer.library)) {
                continue;
            }
            if (new PeerLibrary(root, peer.library).files().isPresent()) {
                providers.add(peer);
            } else {
                lines.skipped(peer.label(), "Maven cannot fetch it");
            }
        }
        return providers;
    }

    String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    String className() {
        return className;
    }

    /** Returns the URI of its cache manager, unless that is the default. */
    Optional<URI> uri(Path root) {
        return this == INFINISPAN
                ? Optional.of(PeerNetwork.configuration(root, "infinispan").toUri())
                : Optional.empty();
    }

    /** Returns its jars, without the API of JCache. */
    List<Path> jars(Path root) throws IOException, InterruptedException {
        if (this == MPREG) {
            return List.of(new BuildTree(root).cacheProvider());
        }
        return new PeerLibrary(root, library)
                .files().orElseThrow().stream()
                        .filter(jar -> !jar.getFileName().toString().startsWith("cache-api-"))
                        .toList();
    }

    /** Prints one of its results; that of a peer with the peer's facts. */
    void print(Path root, Lines lines, String metric, Series series, Map<String, ?> settings)
            throws IOException {
        if (this == MPREG) {
            lines.result(metric, series, settings);
            return;
        }
        PeerFacts facts =
                new PeerFacts(new PeerLibrary(root, library).version(), durability, false);
        lines.peer(label(), metric, series, facts.with(settings));
    }
}
