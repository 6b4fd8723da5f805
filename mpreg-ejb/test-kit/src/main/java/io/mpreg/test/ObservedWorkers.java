package io.mpreg.test;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * Worker threads that tell when they have come to rest. Each task gets a thread at once, so a
 * blocked task delays no other.
 */
final class ObservedWorkers implements Executor, AutoCloseable {
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final long POLL_NANOS = 50_000;

    /** The time after which a thread that waits for a lock or latch counts as blocked. */
    private static final long WAIT_NANOS = 100_000_000;

    /** The same for a wait with a timeout, which may be a sleep that stands for work. */
    private static final long TIMED_WAIT_NANOS = 2_000_000_000;

    private final ExecutorService threads = Executors.newCachedThreadPool(ObservedWorkers::daemon);

    // Guarded by this.
    private final Map<Thread, Long> lastSeenAtWork = new HashMap<>();
    private int starting;

    static Thread daemon(Runnable work) {
        Thread thread = new Thread(work, "mpreg-test");
        thread.setDaemon(true);
        return thread;
    }

    @Override
    public synchronized void execute(Runnable task) {
        threads.execute(() -> run(task));
        starting++;
    }

    private void run(Runnable task) {
        synchronized (this) {
            starting--;
            lastSeenAtWork.put(Thread.currentThread(), System.nanoTime());
        }
        try {
            task.run();
        } finally {
            synchronized (this) {
                lastSeenAtWork.remove(Thread.currentThread());
            }
        }
    }

    /** Forgets which threads were blocked, because the test may have released them. */
    synchronized void reconsider() {
        lastSeenAtWork.replaceAll((thread, seen) -> System.nanoTime());
    }

    /** Waits until every task has ended or is blocked. */
    void awaitRest() {
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        while (!atRest()) {
            if (System.nanoTime() - deadline > 0) {
                throw new AssertionError(
                        "the node is still at work after "
                                + PATIENCE
                                + "; does a listener cause its own messages?");
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
    }

    synchronized boolean atRest() {
        boolean rest = starting == 0;
        long now = System.nanoTime();
        for (Map.Entry<Thread, Long> worker : lastSeenAtWork.entrySet()) {
            Thread.State state = worker.getKey().getState();
            boolean timed = state == Thread.State.TIMED_WAITING;
            if ((state != Thread.State.WAITING && !timed) || isReleased(worker.getKey())) {
                worker.setValue(now);
            }
            rest &= now - worker.getValue() > (timed ? TIMED_WAIT_NANOS : WAIT_NANOS);
        }
        return rest;
    }

    /* The state of a thread says WAITING until it runs again, although its future is complete. */
    private static boolean isReleased(Thread thread) {
        return LockSupport.getBlocker(thread) instanceof ForkJoinPool.ManagedBlocker future
                && future.isReleasable();
    }

    /** Returns whether a thread waits inside an operation of the node for an incomplete future. */
    static boolean waitsForNode(Thread thread) {
        return LockSupport.getBlocker(thread) instanceof ForkJoinPool.ManagedBlocker future
                && Stream.of(thread.getStackTrace())
                        .map(StackTraceElement::getClassName)
                        .filter(name -> !name.startsWith("java.") && !name.startsWith("jdk."))
                        .limit(1)
                        .anyMatch(
                                name ->
                                        name.startsWith("io.mpreg.engine.")
                                                || name.startsWith("io.mpreg.api."))
                && !future.isReleasable();
    }

    /** Interrupts the tasks that wait. */
    synchronized void interrupt() {
        lastSeenAtWork.keySet().stream()
                .filter(thread -> thread.getState() != Thread.State.RUNNABLE)
                .forEach(Thread::interrupt);
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
