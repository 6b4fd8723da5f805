package io.mpreg.engine.session.core;

import io.mpreg.api.ErrorCode;
import io.mpreg.engine.time.Clock;
import io.mpreg.engine.transport.LinkHealth;
import org.jspecify.annotations.Nullable;

/**
 * Records request outcomes in the health of both the session and the node. Start times are
 * nanoseconds of the monotonic clock.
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

    /** Records several successful requests with the same start time. */
    public void completed(int count, long started) {
        long now = clock.nanos();
        own.completed(count, now - started, now);
        all.completed(count, now - started, now);
    }

    /** Records a request, also in the breaker. */
    public void completed(boolean good, long started) {
        long now = clock.nanos();
        own.completed(good, now - started, now);
        all.completed(good, now - started, now);
    }

    /**
     * Records a request by its error code.
     *
     * @param failure null on success
     * @param affectsBreaker whether the outcome may affect the breaker
     */
    void ended(@Nullable ErrorCode failure, long started, boolean affectsBreaker) {
        if (affectsBreaker && (failure == null || LinkHealth.isFailureOfNode(failure))) {
            completed(failure == null, started);
            return;
        }
        recordWithoutBreaker(
                failure == null || !LinkHealth.isFault(failure), clock.nanos() - started);
        if (affectsBreaker) {
            own.breaker().ignored();
        }
    }

    /** Records an outcome that says nothing about the node, such as an invocation at the client. */
    public void recordWithoutBreaker(boolean good, long nanos) {
        long now = clock.nanos();
        own.recordWithoutBreaker(good, nanos, now);
        all.recordWithoutBreaker(good, nanos, now);
    }
}
