package io.mpreg.wire.lock;

import io.mpreg.api.MpregException;
import io.mpreg.api.Registration;
import io.mpreg.api.lock.LeadershipListener;
import io.mpreg.api.lock.LockSpec;
import io.mpreg.concurrent.Futures;
import io.mpreg.wire.text.LogText;
import java.lang.System.Logger;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The competition of one listener for a leadership, term after term.
 *
 * <p><b>Threads.</b> Thread-safe. No foreign code runs under its lock.
 */
final class Campaign implements Registration {

    private static final Logger LOG = System.getLogger(Campaign.class.getName());

    private static final Duration PAUSE = Duration.ofSeconds(1);

    /** The wait of one request. It loses its place in the line when it asks again. */
    private static final Duration WAIT = Duration.ofDays(30);

    private final LeasingClient client;
    private final LockSpec spec;
    private final LeadershipListener listener;

    // Guarded by this.
    private boolean closed;
    private boolean busy;
    private String warned = "";
    private CompletableFuture<Optional<RenewedLock>> request =
            CompletableFuture.completedFuture(Optional.empty());
    private @Nullable LeadershipTerm term;

    Campaign(LeasingClient client, LockSpec spec, LeadershipListener listener) {
        this.client = client;
        this.spec = spec.waitFor(WAIT);
        this.listener = listener;
    }

    /** Asks for the lock, unless a request or a term is under way. */
    void compete() {
        synchronized (this) {
            if (busy || !competes()) {
                return;
            }
            busy = true;
        }
        CompletableFuture<Optional<RenewedLock>> next = client.begin(spec);
        synchronized (this) {
            request = next;
        }
        if (!competes()) {
            next.cancel(false);
        }
        next.whenComplete(
                (lock, failure) -> {
                    if (failure != null) {
                        warn(Futures.unwrap(failure));
                    }
                    (failure == null && lock.isPresent()
                                    ? serve(lock.get())
                                    : CompletableFuture.completedFuture(true))
                            .thenRun(this::rest);
                });
    }

    private synchronized boolean competes() {
        return !closed && client.held().competes();
    }

    private CompletableFuture<?> serve(RenewedLock lock) {
        LeadershipTerm next = new LeadershipTerm(lock, spec.ttl(), listener, client.threads());
        boolean wanted;
        synchronized (this) {
            wanted = competes();
            term = wanted ? next : null;
            warned = "";
        }
        return wanted ? next.run() : lock.release();
    }

    private void rest() {
        client.threads()
                .after(
                        PAUSE,
                        () -> {
                            synchronized (this) {
                                busy = false;
                                term = null;
                            }
                            compete();
                        });
    }

    private synchronized void warn(Throwable failure) {
        String cause = String.valueOf(failure.getMessage());
        if (competes() && failure instanceof MpregException && !cause.equals(warned)) {
            warned = cause;
            LOG.log(
                    Logger.Level.WARNING,
                    "cannot compete for the leadership ''{0}'', and keeps trying: {1}",
                    LogText.of(spec.name()),
                    LogText.of(cause));
        }
    }

    /** Returns the lock of the present term. */
    synchronized Optional<RenewedLock> lock() {
        return Optional.ofNullable(term).map(LeadershipTerm::lock);
    }

    /**
     * Ends the request or the term. The result completes when the listener knows and the lock is
     * released.
     */
    CompletableFuture<Void> resign() {
        CompletableFuture<?> open;
        LeadershipTerm present;
        synchronized (this) {
            open = request;
            present = term;
        }
        open.cancel(false);
        return present == null ? CompletableFuture.completedFuture(null) : present.end();
    }

    @Override
    public String id() {
        return spec.name();
    }

    @Override
    public void close() {
        LeadershipTerm present;
        synchronized (this) {
            closed = true;
            present = term;
        }
        CompletableFuture<Void> over = resign();
        over.thenRun(() -> client.held().campaigns.remove(this));
        if (present != null && !present.isDeposingThread()) {
            LeasingClient.awaitQuietly(client.service(), client.threads().within(spec.ttl(), over));
        }
    }
}
