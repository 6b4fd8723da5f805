package io.mpreg.jms.connection;

import io.mpreg.api.MpregException;
import io.mpreg.api.lock.FencedLock;
import io.mpreg.jms.error.JmsErrors;
import io.mpreg.jms.link.ConnectionScope;
import io.mpreg.jms.source.StoredNames;
import jakarta.jms.JMSException;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The claim of a client id in the whole cluster: a lock, which is taken again after a loss.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class ClientIdClaim {

    private static final System.Logger LOG = System.getLogger(ClientIdClaim.class.getName());
    private static final Duration RETRY = Duration.ofSeconds(2);

    private final ConnectionScope scope;
    private final String id;

    // Guarded by this.
    private @Nullable FencedLock lock;
    private boolean closed;

    private ClientIdClaim(ConnectionScope scope, String id) {
        this.scope = scope;
        this.id = id;
    }

    static ClientIdClaim of(ConnectionScope scope, @Nullable String id) throws JMSException {
        if (id == null || id.isEmpty()) {
            throw JmsErrors.invalidClientId("the client id is empty; choose one");
        }
        ClientIdClaim claim = new ClientIdClaim(scope, id);
        if (!claim.acquire()) {
            throw JmsErrors.invalidClientId(
                    "another connection has the client id '"
                            + id
                            + "'; close that, or choose another id. The id of a client that has"
                            + " crashed is free after 10 s");
        }
        return claim;
    }

    String id() {
        return id;
    }

    private boolean acquire() {
        Optional<FencedLock> got =
                scope.client().locks().tryAcquire("client-id." + StoredNames.part(id));
        got.ifPresent(this::keep);
        return got.isPresent();
    }

    private void keep(FencedLock granted) {
        boolean late;
        synchronized (this) {
            late = closed;
            lock = granted;
        }
        if (late) {
            granted.close();
        } else {
            granted.onLost(this::lost);
        }
    }

    private void lost() {
        scope.reports()
                .report(
                        JmsErrors.invalidClientId(
                                "the claim of the client id '"
                                        + id
                                        + "' has run out, so another connection may take it; this"
                                        + " one keeps trying to get it back"));
        retryLater();
    }

    private void retryLater() {
        scope.threads().after(RETRY, () -> scope.threads().execute(this::retry));
    }

    private void retry() {
        try {
            if (isClosed() || acquire()) {
                return;
            }
        } catch (MpregException e) {
            LOG.log(System.Logger.Level.DEBUG, "the client id was not claimed again", e);
        }
        retryLater();
    }

    private synchronized boolean isClosed() {
        return closed;
    }

    void close() {
        FencedLock last;
        synchronized (this) {
            closed = true;
            last = lock;
        }
        if (last != null) {
            last.close();
        }
    }
}
