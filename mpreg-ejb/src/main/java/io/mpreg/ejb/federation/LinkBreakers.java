package io.mpreg.ejb.federation;

import io.mpreg.ejb.cluster.Dialler;
import io.mpreg.network.fabric.mesh.DialPolicy;
import io.mpreg.network.federation.DialBreakers;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.eclipse.microprofile.faulttolerance.exceptions.CircuitBreakerOpenException;
import org.eclipse.microprofile.faulttolerance.exceptions.TimeoutException;

/**
 * The assignment of the breakers in {@link GuardedDials} to URLs, and their states. Fault Tolerance
 * does not show a state, so it is derived from the outcomes of dials. URLs beyond the number of
 * breakers are dialled like nodes, with a timeout and a retry only.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public final class LinkBreakers implements DialBreakers {

    private final ArrayDeque<Guard> unused;
    private final Guard withoutBreaker;
    private final Map<String, Map<URI, UrlBreaker>> byCluster = new HashMap<>();

    /** A method of a bean's proxy, which applies its annotations. */
    private interface Guard {
        void dial(DialPolicy.Attempt attempt) throws IOException;
    }

    /** The states, from best to worst. */
    private enum State {
        CLOSED,
        HALF_OPEN,
        OPEN
    }

    public LinkBreakers(GuardedDials dials, Dialler plain) {
        unused =
                new ArrayDeque<>(
                        List.<Guard>of(
                                dials::dial1,
                                dials::dial2,
                                dials::dial3,
                                dials::dial4,
                                dials::dial5,
                                dials::dial6,
                                dials::dial7,
                                dials::dial8,
                                dials::dial9,
                                dials::dial10,
                                dials::dial11,
                                dials::dial12));
        withoutBreaker = plain::dial;
    }

    @Override
    public void dial(String cluster, URI url, DialPolicy.Attempt attempt) throws IOException {
        try {
            guard(cluster, url).dial(attempt);
        } catch (TimeoutException e) {
            throw new SocketTimeoutException();
        }
    }

    private synchronized Guard guard(String cluster, URI url) {
        return byCluster
                .computeIfAbsent(cluster, name -> new HashMap<>())
                .computeIfAbsent(
                        url,
                        first ->
                                new UrlBreaker(
                                        unused.isEmpty() ? withoutBreaker : unused.remove()));
    }

    @Override
    public synchronized String state(String cluster) {
        return byCluster.getOrDefault(cluster, Map.of()).values().stream()
                .map(breaker -> breaker.state)
                .min(Comparator.naturalOrder())
                .orElse(State.CLOSED)
                .name();
    }

    @Override
    public synchronized void reset(String cluster) {
        for (UrlBreaker breaker : byCluster.getOrDefault(cluster, Map.of()).values()) {
            breaker.state = State.CLOSED;
            breaker.bypass.set(true);
        }
    }

    private final class UrlBreaker implements Guard {
        private final Guard own;
        private final AtomicBoolean bypass = new AtomicBoolean();
        private volatile State state = State.CLOSED;
        private volatile Exception lastFailure = new IOException("the breaker is open");

        UrlBreaker(Guard own) {
            this.own = own;
        }

        @Override
        public void dial(DialPolicy.Attempt attempt) throws IOException {
            boolean wasClosed = state == State.CLOSED;
            try {
                (bypass.getAndSet(false) ? withoutBreaker : own)
                        .dial(
                                () -> {
                                    state = wasClosed ? State.CLOSED : State.HALF_OPEN;
                                    attempt.run();
                                });
                state = State.CLOSED;
            } catch (CircuitBreakerOpenException e) {
                state = State.OPEN;
                // The link's last error keeps naming the cause.
                if (lastFailure instanceof RuntimeException refusal) {
                    throw refusal;
                }
                throw new IOException(lastFailure);
            } catch (IOException | RuntimeException e) {
                state = wasClosed ? State.CLOSED : State.OPEN;
                lastFailure = e;
                throw e;
            }
        }
    }
}
