package io.mpreg.engine.session.core;

import io.mpreg.api.ErrorCode;
import io.mpreg.engine.time.Clock;
import io.mpreg.engine.transport.LinkHealth;
import org.jspecify.annotations.Nullable;

/**
 * How the requests of one session go, for itself and for all sessions of the node.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public final class RequestHealth {

    private final Clock clock;
    private final LinkHealth own;
    private final LinkHealth all;

    RequestHealth(SessionHost host) {
        this.clock = host.platform().clock();
        this.own = new LinkHealth(clock, host.settings().links().breaker());
        this.all = host.health();
    }

    LinkHealth own() {
        return own;
    }

    /** So many requests have ended well that came then. */
    public void completed(int count, long started) {
        long now = clock.nanos();
        own.completed(count, now - started, now);
        all.completed(count, now - started, now);
    }

    /** A request has ended that came then. */
    public void completed(boolean good, long started) {
        long now = clock.nanos();
        own.completed(good, now - started, now);
        all.completed(good, now - started, now);
    }

    /**
     * A request has ended that came then.
     *
     * @param failure null if it went well
     * @param proves whether the breaker learns from it
     */
    void ended(@Nullable ErrorCode failure, long started, boolean proves) {
        if (proves && (failure == null || LinkHealth.isFailureOfNode(failure))) {
            completed(failure == null, started);
            return;
        }
        recordWithoutBreaker(
                failure == null || !LinkHealth.isFault(failure), clock.nanos() - started);
        if (proves) {
            own.breaker().ignored();
        }
    }

    /** What was asked of the client has ended after so long; the breaker is about the node. */
    public void recordWithoutBreaker(boolean good, long nanos) {
        long now = clock.nanos();
        own.recordWithoutBreaker(good, nanos, now);
        all.recordWithoutBreaker(good, nanos, now);
    }
}
