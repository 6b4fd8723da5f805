package io.mpreg.engine.witness;

import io.mpreg.api.MpregException;
import io.mpreg.concurrent.Futures;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * A request that the vote repeats, one at a time, to something that may fail or hang.
 *
 * <p><b>Threads.</b> Used by the vote's loop, which also handles the answers.
 */
final class Errand {
    static final long NEVER = Long.MIN_VALUE / 2;
    private static final long PATIENCE_MS = 2_000;

    private final LongSupplier clock;
    private final Executor loop;
    private long sentAt = NEVER;
    private long sent;
    private boolean open;
    private String failure = "";

    Errand(LongSupplier clock, Executor loop) {
        this.clock = clock;
        this.loop = loop;
    }

    /** Returns whether the last request is a pause ago, and is answered or overdue. */
    boolean isDue(long pauseMs) {
        return clock.getAsLong() - sentAt >= Math.max(pauseMs, open ? PATIENCE_MS : 0);
    }

    boolean isOpen() {
        return open;
    }

    /** Returns the cause if the last request has failed or is overdue; otherwise nothing. */
    String failure() {
        return failure.isEmpty() && open && isDue(0) ? "there is no answer within 2 s" : failure;
    }

    /** Sends a request. Its answer is handled even if it comes after that of a later one. */
    <T> void send(Supplier<CompletableFuture<T>> request, Consumer<T> handler) {
        failure = failure();
        open = true;
        sentAt = clock.getAsLong();
        long number = ++sent;
        var unused =
                CompletableFuture.completedFuture(true)
                        .thenCompose(any -> request.get())
                        .whenComplete(
                                (answer, thrown) ->
                                        loop.execute(
                                                () -> {
                                                    if (number == sent) {
                                                        open = false;
                                                        failure = "";
                                                    }
                                                    if (thrown == null) {
                                                        handler.accept(answer);
                                                    } else if (number == sent
                                                            || !failure.isEmpty()) {
                                                        Throwable cause = Futures.unwrap(thrown);
                                                        failure =
                                                                cause
                                                                                instanceof
                                                                                MpregException known
                                                                        ? known.code().id()
                                                                                + ": "
                                                                                + known.getMessage()
                                                                        : cause.toString();
                                                    }
                                                }));
    }
}
