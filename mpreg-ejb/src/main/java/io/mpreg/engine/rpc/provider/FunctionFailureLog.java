package io.mpreg.engine.rpc.provider;

import io.mpreg.engine.log.LogText;
import io.mpreg.engine.time.Clock;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;

/**
 * Writes the failures of one function to the log, stack trace included, but not more than one in a
 * while.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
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
     * Writes a failure.
     *
     * @param where what failed, behind the name of the function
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
