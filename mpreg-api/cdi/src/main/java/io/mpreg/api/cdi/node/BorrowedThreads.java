package io.mpreg.api.cdi.node;

import io.mpreg.client.ClientThreads;
import java.time.Duration;
import java.util.concurrent.Executor;

/** The application's threads, which outlive a client. */
record BorrowedThreads(ClientThreads owner) implements ClientThreads {
    @Override
    public Executor callbacks() {
        return owner.callbacks();
    }

    @Override
    public Runnable after(Duration delay, Runnable action) {
        return owner.after(delay, action);
    }

    @Override
    public boolean dedicate(Runnable work) {
        return owner.dedicate(work);
    }

    @Override
    public long millis() {
        return owner.millis();
    }

    @Override
    public void close() {}
}
