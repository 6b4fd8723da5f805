package io.mpreg.reactive;

import io.mpreg.client.ApplicationRuntime;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;

/**
 * The application's threads and clock. Servers wire the channels before the application has them,
 * so tasks wait for its start.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class ChannelThreads {

    private static final System.Logger LOG = System.getLogger(ChannelThreads.class.getName());

    private static final Duration AFTER_REFUSAL = Duration.ofMillis(100);

    private final CompletableFuture<ApplicationRuntime> started = new CompletableFuture<>();

    void start(ApplicationRuntime runtime) {
        started.complete(runtime);
    }

    boolean hasStarted() {
        return started.isDone();
    }

    /** Returns the runtime, to a task or to a caller that a task has caused. */
    ApplicationRuntime runtime() {
        return started.join();
    }

    long millis() {
        return runtime().threads().millis();
    }

    /** Runs a task on another thread, as soon as the server has one. */
    void execute(Runnable task) {
        started.thenAccept(
                runtime -> {
                    try {
                        runtime.threads().callbacks().execute(task);
                    } catch (RejectedExecutionException | IllegalStateException e) {
                        LOG.log(System.Logger.Level.DEBUG, "the server has refused a task", e);
                        after(AFTER_REFUSAL, () -> execute(task));
                    }
                });
    }

    /** Runs a short action later, unless the application has ended by then. */
    void after(Duration delay, Runnable action) {
        try {
            runtime().threads().after(delay, action);
        } catch (RejectedExecutionException e) {
            LOG.log(System.Logger.Level.DEBUG, "the application has ended", e);
        }
    }
}
