package io.mpreg.api.cdi.method;

import io.mpreg.api.cdi.transaction.InboxShare;
import io.mpreg.api.rpc.RpcContext;
import io.mpreg.client.ClientThreads;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BooleanSupplier;

/**
 * The wait of a call for a place in the {@link InboxShare}, which costs it no thread and none of
 * its time.
 *
 * <p><b>Threads.</b> Thread-safe.
 *
 * @param givesUp ends the wait without a place, for a call that will not begin
 */
record PoolWait(InboxShare.Turn turn, ClientThreads threads, BooleanSupplier givesUp) {
    private static final Duration POLL = Duration.ofSeconds(1);

    /** Begins the wait, and returns its end. */
    CompletionStage<?> begin(RpcContext call) {
        call.onCancel(turn::giveUp);
        try {
            FreeWait free = new FreeWait(call, threads);
            pollLater();
            return turn.over().thenRun(free::end).exceptionally(stopping -> null);
        } catch (RejectedExecutionException stopping) {
            turn.giveUp();
            return turn.over();
        }
    }

    private void pollLater() {
        var unused = threads.after(POLL, this::poll);
    }

    private void poll() {
        try {
            if (!givesUp.getAsBoolean() && turn.isAwaited()) {
                pollLater();
                return;
            }
        } catch (RejectedExecutionException stopping) {
            // The call goes on, and finds its application stopped.
        }
        turn.giveUp();
    }
}
