package io.mpreg.bench.queue;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A limit on the number of unconfirmed messages. */
public final class Window implements Broker.Confirmation {

    private static final long LIMIT_S = 60;

    private final int size;
    private final Semaphore room;
    private volatile @Nullable Throwable failure;

    public Window(int size) {
        this.size = size;
        this.room = new Semaphore(size);
    }

    /** Waits until one more may be sent. */
    public void enter() throws InterruptedException {
        take(1);
    }

    /** Waits until all are confirmed. */
    public void empty() throws InterruptedException {
        take(size);
        room.release(size);
    }

    private void take(int permits) throws InterruptedException {
        if (!room.tryAcquire(permits, LIMIT_S, TimeUnit.SECONDS)) {
            throw new IllegalStateException("confirmations did not come within " + LIMIT_S + " s");
        }
        if (failure != null) {
            throw new IllegalStateException("a message was not taken", failure);
        }
    }

    @Override
    public void confirmed() {
        room.release();
    }

    @Override
    public void failed(Throwable reason) {
        failure = reason;
        room.release();
    }
}
