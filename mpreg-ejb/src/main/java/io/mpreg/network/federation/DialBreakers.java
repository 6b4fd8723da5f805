package io.mpreg.network.federation;

import io.mpreg.network.fabric.mesh.DialPolicy;
import java.io.IOException;
import java.net.URI;

/**
 * The time limits, retries and circuit breakers around the dials to other clusters. In a server
 * they are those of MicroProfile Fault Tolerance.
 */
public interface DialBreakers {

    /** Runs an attempt under the breaker of its URL. An open breaker repeats the last failure. */
    void dial(String cluster, URI url, DialPolicy.Attempt attempt) throws IOException;

    /** Returns the best state among a cluster's URLs. */
    String state(String cluster);

    /** Lets the next dial of each of a cluster's URLs through. */
    void reset(String cluster);
}
