package io.mpreg.engine.queue.live;

import io.mpreg.concurrent.SerialExecutor;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Completes an application's futures in batches on its own executor, so that its callbacks cannot
 * block the store.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class Completions {

    private static final int TASKS_PER_TURN = 1024;

    private final SerialExecutor<Runnable> serial;

    public Completions(Executor executor, ConfirmedBatches batches) {
        Executor afterBatch = work -> batches.wake(() -> execute(executor, work));
        this.serial =
                new SerialExecutor<>(
                        afterBatch,
                        TASKS_PER_TURN,
                        Integer.MAX_VALUE,
                        new SerialExecutor.Handler<>() {});
    }

    /** Returns a stage with the same result that is safe to give to the application. */
    public <T> CompletionStage<T> forApplication(CompletableFuture<T> outcome) {
        if (outcome.isDone()) {
            return outcome;
        }
        ApplicationFuture<T> future = new ApplicationFuture<>(outcome);
        outcome.whenComplete((value, failure) -> serial.offer(() -> future.settle(value, failure)));
        return future;
    }

    /** Runs a task that completes a future of the application. */
    public void run(Runnable task) {
        serial.offer(task);
    }

    private static void execute(Executor executor, Runnable work) {
        try {
            executor.execute(work);
        } catch (RuntimeException e) {
            // The application is stopping and its executor refuses tasks. Run the callbacks on this
            // thread, or its futures would never complete.
            work.run();
        }
    }

    /**
     * A future whose blocking methods wait directly for the store. They need no application thread,
     * so a listener may block on the only one.
     */
    private static final class ApplicationFuture<T> extends CompletableFuture<T> {
        private final CompletableFuture<T> outcome;

        ApplicationFuture(CompletableFuture<T> outcome) {
            this.outcome = outcome;
        }

        void settle(T value, @Nullable Throwable failure) {
            if (failure == null) {
                complete(value);
            } else {
                completeExceptionally(failure);
            }
        }

        @Override
        public <U> CompletableFuture<U> newIncompleteFuture() {
            return new CompletableFuture<>();
        }

        @Override
        public T get() throws InterruptedException, ExecutionException {
            return isDone() ? super.get() : outcome.get();
        }

        @Override
        public T get(long time, TimeUnit unit)
                throws InterruptedException, ExecutionException, TimeoutException {
            return isDone() ? super.get(time, unit) : outcome.get(time, unit);
        }

        @Override
        public T join() {
            return isDone() ? super.join() : outcome.join();
        }
    }
}
