package io.mpreg.bench.sessions;

import io.mpreg.bench.Options;
import io.mpreg.bench.peer.PeerFacts;
import io.mpreg.bench.peer.PeerLibrary;
import io.mpreg.bench.peer.PeerNetwork;
import io.mpreg.bench.report.Lines;
import io.mpreg.bench.report.Series;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** A provider of JCache in a test server. {@link PeerNetwork} connects the nodes of the peers. */
enum JCacheProvider {
    MPREG("mpreg", PeerFacts.IN_MEMORY),
    HAZELCAST("hazelcast", "in the memory of an owner and one backup");

    private final String library;
    private final String durability;

    JCacheProvider(String library, String durability) {
        this.library = library;
        this.durability = durability;
    }

    /** Returns MPREG, and Hazelcast if it is chosen and available. */
    static List<JCacheProvider> chosen(Path root, Options options, Lines lines)
            throws IOException, InterruptedException {
        if (options.measures(HAZELCAST.library)) {
            if (new PeerLibrary(root, HAZELCAST.library).files().isPresent()) {
                return List.of(MPREG, HAZELCAST);
            }
            lines.skipped(HAZELCAST.library, "Maven cannot fetch it");
        }
        return List.of(MPREG);
    }

    String label() {
        return library;
    }

    /** Returns the jars of a peer, without the API of JCache. */
    List<Path> jars(Path root) throws IOException, InterruptedException {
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
