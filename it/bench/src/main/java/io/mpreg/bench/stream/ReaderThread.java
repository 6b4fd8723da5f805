package io.mpreg.bench.stream;

import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.BooleanSupplier;

/** A thread that reads until it is closed. Closing throws the reader's failure, if it had one. */
final class ReaderThread implements AutoCloseable {
    private final FutureTask<Boolean> task;
    private volatile boolean closed;

    /** The work of the thread, which ends soon after it is no longer wanted. */
    interface Work {
        void run(BooleanSupplier wanted) throws Exception;
    }

    ReaderThread(Work work) {
        task =
                new FutureTask<>(
                        () -> {
                            work.run(() -> !closed);
                            return true;
                        });
        Thread thread = new Thread(task, "stream-reader");
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public void close() throws ExecutionException, InterruptedException {
        closed = true;
        task.get();
    }
}
