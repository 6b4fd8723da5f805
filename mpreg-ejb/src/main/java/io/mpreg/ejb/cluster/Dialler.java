package io.mpreg.ejb.cluster;

import io.mpreg.network.fabric.mesh.DialPolicy;
import io.mpreg.network.fabric.seed.Seed;
import io.mpreg.network.fabric.seed.SeedSource;
import jakarta.enterprise.context.ApplicationScoped;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketException;
import java.util.List;
import org.eclipse.microprofile.faulttolerance.CircuitBreaker;
import org.eclipse.microprofile.faulttolerance.Retry;
import org.eclipse.microprofile.faulttolerance.Timeout;

/**
 * The fabric's blocking calls under MicroProfile Fault Tolerance, which operators tune by its
 * standard keys.
 *
 * <p>A circuit breaker has one state per method. It therefore guards the one database, and not the
 * dials: there a dead node would lock out the live ones.
 */
@ApplicationScoped
public class Dialler {
    /** Dials a node. A connection that was reset is tried once more at once. */
    @Timeout(8_000)
    @Retry(
            maxRetries = 1,
            delay = 100,
            jitter = 50,
            retryOn = SocketException.class,
            abortOn = ConnectException.class)
    public void dial(DialPolicy.Attempt attempt) throws IOException {
        attempt.run();
    }

    /** Reads the table of members. */
    @CircuitBreaker(requestVolumeThreshold = 4, failureRatio = 1, delay = 15_000)
    public List<Seed> readTable(SeedSource table) throws IOException {
        return table.find();
    }
}
