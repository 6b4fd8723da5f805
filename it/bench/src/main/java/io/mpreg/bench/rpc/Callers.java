package io.mpreg.bench.rpc;

import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.LongAdder;

/** Load generators for asynchronous calls. */
public final class Callers {

    private static final double NANOS_PER_MICRO = 1e3;
    private static final double NANOS_PER_SECOND = 1e9;
    private static final long PATIENCE_S = 30;

    /** The target of the calls. */
    @FunctionalInterface
    public interface Callee {
        CompletionStage<?> call();
    }

    private Callers() {}

    /** Returns the median latency of sequential calls in microseconds. */
    static double latency(Callee callee, int calls)
            throws InterruptedException, ExecutionException, TimeoutException {
        long[] nanos = new long[calls];
        for (int i = 0; i < calls; i++) {
            long begun = System.nanoTime();
            callee.call().toCompletableFuture().get(PATIENCE_S, TimeUnit.SECONDS);
            nanos[i] = System.nanoTime() - begun;
        }
        Arrays.sort(nanos);
        return nanos[calls / 2] / NANOS_PER_MICRO;
    }

    /** Returns the calls per second of concurrent callers, each with one call in flight. */
    public static double throughput(Callee callee, int callers, double seconds)
            throws InterruptedException, ExecutionException, TimeoutException {
        LongAdder answered = new LongAdder();
        long begun = System.nanoTime();
        long end = begun + (long) (seconds * NANOS_PER_SECOND);
        CompletableFuture<?>[] all = new CompletableFuture<?>[callers];
        for (int i = 0; i < callers; i++) {
            CompletableFuture<Void> done = new CompletableFuture<>();
            all[i] = done;
            again(callee, end, answered, done);
        }
        CompletableFuture.allOf(all).get((long) seconds + PATIENCE_S, TimeUnit.SECONDS);
        return answered.sum() / ((System.nanoTime() - begun) / NANOS_PER_SECOND);
    }

    private static void again(
            Callee callee, long end, LongAdder answered, CompletableFuture<Void> done) {
        callee.call()
                .whenComplete(
                        (value, error) -> {
                            if (error != null) {
                                done.completeExceptionally(error);
                                return;
                            }
                            answered.increment();
                            if (System.nanoTime() >= end) {
                                done.complete(null);
                            } else {
                                again(callee, end, answered, done);
                            }
                        });
    }
}
