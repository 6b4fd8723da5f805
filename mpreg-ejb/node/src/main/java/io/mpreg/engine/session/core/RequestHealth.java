package io.mpreg.engine.session.core;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.monitor.RecentRequest;
import io.mpreg.engine.time.Clock;
import io.mpreg.engine.traffic.TrafficMeter;
import io.mpreg.engine.transport.LinkHealth;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Records request outcomes in the session's history, and in the health of both the session and the
 * node. Start times are nanoseconds of the monotonic clock.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public final class RequestHealth {

    private final Clock clock;
    private final LinkHealth own;
    private final LinkHealth all;
    private final RequestHistory history;
    private final boolean judged;
    private final TrafficMeter traffic;

    RequestHealth(SessionHost host, TrafficMeter traffic) {
        this.traffic = traffic;
        this.clock = host.platform().clock();
        this.own = new LinkHealth(clock, host.settings().links().breaker());
        this.all = host.health();
        this.history = new RequestHistory(host.settings().links().history());
        this.judged = host.settings().links().health();
    }

    LinkHealth own() {
        return own;
    }

    /** Returns the last requests, newest first. */
    public List<RecentRequest> recent() {
        return history.read(clock);
    }

    /** Records successful requests with the same start time, also in the breaker. */
    public void completed(String op, int count, long started) {
        long now = clock.nanos();
        history.add(op, count, started, now, null);
        traffic.answered(count, false);
        if (judged) {
            own.completed(count, now - started, now);
            all.completed(count, now - started, now);
        }
    }

    /**
     * Records a request by its error code.
     *
     * @param failure null on success
     * @param affectsBreaker whether the outcome may affect the breaker
     */
    void ended(String op, @Nullable ErrorCode failure, long started, boolean affectsBreaker) {
        long now = clock.nanos();
        history.add(op, 1, started, now, failure);
        traffic.answered(1, failure != null);
        if (judged && affectsBreaker && (failure == null || LinkHealth.isFailureOfNode(failure))) {
            own.completed(failure == null, now - started, now);
            all.completed(failure == null, now - started, now);
            return;
        }
        recordWithoutBreaker(failure == null || !LinkHealth.isFault(failure), now - started, now);
        if (affectsBreaker) {
            own.breaker().ignored();
        }
    }

    /** Records a request that was never started, in the history only. */
    void refused(String op, ErrorCode failure) {
        long now = clock.nanos();
        history.add(op, 1, now, now, failure);
        traffic.answered(1, true);
    }

    /**
     * Records an invocation at the client. A timeout counts against its health; an error reply does
     * not.
     */
    public void invoked(long nanos, @Nullable ErrorCode failure) {
        long now = clock.nanos();
        history.add("rpc.invoke", 1, now - nanos, now, failure);
        boolean answered = failure == null || failure == ErrorCode.EXECUTION_FAILED;
        if (answered || failure == ErrorCode.CALL_TIMED_OUT) {
            recordWithoutBreaker(answered, nanos, now);
        }
    }

    private void recordWithoutBreaker(boolean good, long nanos, long now) {
        if (judged) {
            own.recordWithoutBreaker(good, nanos, now);
            all.recordWithoutBreaker(good, nanos, now);
        }
    }
}
