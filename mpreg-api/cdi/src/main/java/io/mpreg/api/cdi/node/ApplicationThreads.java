package io.mpreg.api.cdi.node;

import io.mpreg.api.spi.CleanCall;
import io.mpreg.client.ClientThreads;
import java.time.Duration;
import java.util.concurrent.Executor;

/**
 * The threads of one application, whose callbacks run in its context. They are not the server's
 * managed executor, which has few threads on WildFly and also serves HTTP on Open Liberty.
 *
 * @param context runs a task on the calling thread, in the application's context
 */
record ApplicationThreads(ClientThreads own, Executor context) implements ClientThreads {

    /*
     * The submitting thread must not enter the context. That would suspend its transaction, and on
     * Open Liberty wait until a starting web module is initialised. The module may itself be waiting
     * for a reply that only this thread can deliver.
     */
    @Override
    public Executor callbacks() {
        return task ->
                own.callbacks().execute(() -> context.execute(() -> CleanCall.run(task::run)));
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
