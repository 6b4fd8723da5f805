package io.mpreg.api.cdi.method;

import io.mpreg.api.rpc.RpcContext;
import io.mpreg.api.spi.WaitingCall;
import io.mpreg.client.ClientThreads;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A wait before the body of a function, which costs none of its time.
 *
 * <p><b>Threads.</b> A timer renews the time of the call while its thread waits.
 */
final class FreeWait implements AutoCloseable {

    private static final long MIN_PERIOD_MS = 5;

    private final RpcContext call;
    private final ClientThreads threads;
    private final long wholeMs;
    private final long since;

    /** Null once the wait has ended. Guarded by this. */
    private @Nullable Runnable cancelTimer;

    /** Begins the wait. */
    FreeWait(RpcContext call, ClientThreads threads) {
        this.call = call;
        this.threads = threads;
        this.wholeMs = call.timeLeft().toMillis();
        this.since = threads.millis();
        renewLater();
    }

    private synchronized void renewLater() {
        cancelTimer =
                threads.after(
                        Duration.ofMillis(Math.max(MIN_PERIOD_MS, wholeMs / 3)), this::goesOn);
    }

    private synchronized void goesOn() {
        if (cancelTimer != null && !call.isCancelled()) {
            renew();
            renewLater();
        }
    }

    private void renew() {
        if (call instanceof WaitingCall waiting) {
            waiting.renew();
        }
    }

    /** Ends the wait. One of less than a hundredth of the call's time is not worth a message. */
    synchronized void end() {
        if (cancelTimer != null) {
            cancelTimer.run();
            cancelTimer = null;
            if (threads.millis() - since > wholeMs / 100) {
                renew();
            }
        }
    }

    @Override
    public void close() {
        end();
    }
}
