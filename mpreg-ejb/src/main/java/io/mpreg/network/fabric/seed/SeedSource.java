package io.mpreg.network.fabric.seed;

import java.io.IOException;
import java.net.URI;
import java.util.List;

/** A source of seeds. Its methods may block; its {@code toString} names it in the log. */
public interface SeedSource {
    /** Returns the current seeds, and registers this node if the source is a registry. */
    List<Seed> find() throws IOException;

    /**
     * Removes an address from a registry: this node's when it stops, or one that has long been
     * dead.
     */
    default void remove(URI url) throws IOException {}

    /** Returns a fixed list as a source. */
    static SeedSource of(List<URI> urls) {
        return new SeedSource() {
            @Override
            public List<Seed> find() {
                return urls.stream().map(Seed::of).toList();
            }

            @Override
            public String toString() {
                return "the seeds of mpreg.cluster.seeds";
            }
        };
    }
}
