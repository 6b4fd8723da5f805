package io.mpreg.ejb.federation;

import io.mpreg.network.fabric.mesh.DialPolicy.Attempt;
import jakarta.enterprise.context.ApplicationScoped;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketException;
import org.eclipse.microprofile.faulttolerance.CircuitBreaker;
import org.eclipse.microprofile.faulttolerance.Retry;
import org.eclipse.microprofile.faulttolerance.Timeout;

/**
 * Dials to other clusters under MicroProfile Fault Tolerance, which operators tune by its standard
 * keys for this class.
 *
 * <p>The specification keeps one breaker per method and has no way to create more. The methods are
 * therefore alike on purpose: each dialled URL gets one for itself, so that a dead gateway never
 * locks out a live one.
 */
@ApplicationScoped
@Timeout(8_000)
@Retry(
        maxRetries = 1,
        delay = 100,
        jitter = 50,
        retryOn = SocketException.class,
        abortOn = ConnectException.class)
@CircuitBreaker(requestVolumeThreshold = 4, failureRatio = 1, delay = 3_000)
public class GuardedDials {

    public void dial1(Attempt attempt) throws IOException {
        attempt.run();
    }

    public void dial2(Attempt attempt) throws IOException {
        attempt.run();
    }

    public void dial3(Attempt attempt) throws IOException {
        attempt.run();
    }

    public void dial4(Attempt attempt) throws IOException {
        attempt.run();
    }

    public void dial5(Attempt attempt) throws IOException {
        attempt.run();
    }

    public void dial6(Attempt attempt) throws IOException {
        attempt.run();
    }

    public void dial7(Attempt attempt) throws IOException {
        attempt.run();
    }

    public void dial8(Attempt attempt) throws IOException {
        attempt.run();
    }

    public void dial9(Attempt attempt) throws IOException {
        attempt.run();
    }

    public void dial10(Attempt attempt) throws IOException {
        attempt.run();
    }

    public void dial11(Attempt attempt) throws IOException {
        attempt.run();
    }

    public void dial12(Attempt attempt) throws IOException {
        attempt.run();
    }
}
