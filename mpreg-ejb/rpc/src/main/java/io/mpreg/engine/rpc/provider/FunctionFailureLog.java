package io.mpreg.engine.rpc.provider;

import io.mpreg.engine.time.Clock;
import io.mpreg.wire.text.LogText;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;

/**
 * A rate-limited log of one function's failures, with stack traces.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class FunctionFailureLog {

    private static final Logger LOG = System.getLogger(FunctionFailureLog.class.getName());
    private static final long PAUSE = Duration.ofSeconds(10).toNanos();

    private final String function;
    private final Clock clock;
    private boolean written;
    private long last;
    private long silent;

    public FunctionFailureLog(String function, Clock clock) {
        this.function = function;
        this.clock = clock;
    }

    void failed(Invocation invocation, Throwable failure) {
        failed("in command " + LogText.of(invocation.key()), failure);
    }

    /**
     * Logs a failure, unless another was logged recently.
     *
     * @param where the context, appended after the function's name
     */
    public void failed(String where, Throwable failure) {
        long before;
        synchronized (this) {
            long now = clock.nanos();
            if (written && now - last < PAUSE) {
                silent++;
                return;
            }
            written = true;
            last = now;
            before = silent;
            silent = 0;
        }
        LOG.log(
                Level.WARNING,
                "function "
                        + function
                        + " failed "
                        + where
                        + (before == 0 ? "" : ", " + before + " earlier failures are not shown"),
                LogText.of(failure));
    }
}
