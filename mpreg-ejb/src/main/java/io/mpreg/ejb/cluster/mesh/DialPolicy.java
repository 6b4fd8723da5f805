package io.mpreg.ejb.cluster.mesh;

import io.mpreg.ejb.cluster.seed.Seed;
import io.mpreg.ejb.cluster.seed.SeedSource;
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
