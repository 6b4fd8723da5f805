package io.mpreg.client.connection;

import io.mpreg.concurrent.SerialExecutor;
import java.util.concurrent.Executor;

/** A call into the application that must keep its order among other calls. */
@FunctionalInterface
public interface Callback extends Runnable {

    /**
     * Handles the lack of a callback thread. By default runs the callback on the calling thread.
     * Listeners must not run there, because it may be the reader or a thread of the node.
     */
    default void refused() {
        run();
    }

    /** Creates a serial executor for callbacks. */
    static SerialExecutor<Callback> serialExecutor(Executor executor, int capacity) {
        return serialExecutor(executor, capacity, () -> {});
    }

    /**
     * Creates a serial executor for callbacks.
     *
     * @param onPause runs when no callback waits, and before the thread is given back
     */
    static SerialExecutor<Callback> serialExecutor(
            Executor executor, int capacity, Runnable onPause) {
        int callbacksPerTurn = 64;
        return new SerialExecutor<>(
                executor,
                callbacksPerTurn,
                capacity,
                new SerialExecutor.Handler<Callback>() {
                    @Override
                    public void refused(Callback callback, Throwable cause) {
                        callback.refused();
                    }

                    @Override
                    public void paused() {
                        onPause.run();
                    }

                    @Override
                    public boolean keepsThreadWhenRefused() {
                        return true;
                    }
                });
    }
}
