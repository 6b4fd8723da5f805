package io.mpreg.api.cdi.node;

import io.mpreg.client.ClientThreads;
import java.time.Duration;
import java.util.concurrent.Executor;

/**
 * The client's own threads, used when the server has no managed executor.
 *
 * @param own the threads
 * @param context runs a task on the calling thread, in the application's context
 */
record UnmanagedThreads(ClientThreads own, Executor context) implements ClientThreads {

    @Override
    public Executor callbacks() {
        return task -> own.callbacks().execute(() -> context.execute(task));
    }

    @Override
    public Runnable after(Duration delay, Runnable action) {
        return own.after(delay, action);
    }

    @Override
    public boolean dedicate(Runnable work) {
        return own.dedicate(work);
    }

    @Override
    public long millis() {
        return own.millis();
    }

    @Override
    public long nanos() {
        return own.nanos();
    }

    @Override
    public void close() {
        own.close();
    }
}
