package io.mpreg.executor;

import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * The factory of all threads of a node. One dedicated thread creates the others.
 *
 * <p>A new thread inherits the class loader, access control context and inheritable thread locals
 * of its creator. If an application's thread were the creator, the new thread would keep that
 * application's classes in memory after it is undeployed.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
final class NodeThreads implements ThreadFactory, AutoCloseable {

    /** The maximum number of callers that wait in {@link #newThread}. */
    private static final int WAITING = 1_000;

    private final ThreadFactory server;
    private final ThreadPoolExecutor maker;

    /** Wraps the server's factory. Must be called on a thread of the node's own application. */
    NodeThreads(ThreadFactory server) {
        this.server = server;
        this.maker =
                new ThreadPoolExecutor(
                        1, 1, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>(WAITING), server);
        maker.prestartCoreThread();
    }

    /**
     * Creates a thread.
     *
     * @throws RejectedExecutionException if the node has stopped or too many callers are waiting
     */
    @Override
    public Thread newThread(Runnable work) {
        Future<Thread> made = maker.submit(() -> server.newThread(work));
        boolean interrupted = false;
        try {
            while (true) {
                try {
                    return made.get();
                } catch (InterruptedException e) {
                    interrupted = true;
                } catch (ExecutionException e) {
                    throw new IllegalStateException(
                            "the server failed to create a thread", e.getCause());
                }
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    @Override
    public void close() {
        maker.shutdown();
    }
}
