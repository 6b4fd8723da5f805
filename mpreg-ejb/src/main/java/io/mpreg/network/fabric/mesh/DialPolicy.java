package io.mpreg.network.fabric.mesh;

import io.mpreg.network.fabric.seed.Seed;
import io.mpreg.network.fabric.seed.SeedSource;
import java.io.IOException;
import java.util.List;

/**
 * The time limits and retries around the mesh's blocking calls. In a server they are those of
 * MicroProfile Fault Tolerance.
 */
public interface DialPolicy {
    /** One attempt to connect to a node and shake hands. */
    interface Attempt {
        void run() throws IOException;
    }

    void dial(Attempt attempt) throws IOException;

    List<Seed> find(SeedSource source) throws IOException;
}
