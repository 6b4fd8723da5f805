package io.mpreg.test;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Worker threads that tell when they have come to rest. A blocked task delays no other.
 *
 * <p>While time passes, one of them is the <em>driver</em>: it fires the timers, and runs the tasks
 * that they cause itself. A day has a hundred thousand such tasks, and a change of threads for each
 * would take longer than the tasks do. If the driver is held up, its tasks get other threads.
 */
final class ObservedWorkers implements Executor, AutoCloseable {
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    static final long POLL_NANOS = 200_000;

    /** The time after which a thread that waits for a lock or latch counts as blocked. */
    private static final long WAIT_NANOS = 100_000_000;

    /** The same for a wait with a timeout, which may be a sleep that stands for work. */
    private static final long TIMED_WAIT_NANOS = 2_000_000_000;

    /** The longest chain of monitors that is followed, since a deadlock has no end. */
    private static final int MAX_OWNERS = 16;

    private final ExecutorService threads = Executors.newCachedThreadPool(ObservedWorkers::daemon);

    // Guarded by this.
    private final Map<Thread, Long> lastSeenAtWork = new HashMap<>();
    private final ArrayDeque<Runnable> driversTasks = new ArrayDeque<>();
    private int starting;
    private @Nullable Thread driver;
    private boolean driverHasMoved;
    private long lastStepAt;

    static Thread daemon(Runnable work) {
        Thread thread = new Thread(work, "mpreg-test");
        thread.setDaemon(true);
        return thread;
    }

    @Override
    public synchronized void execute(Runnable task) {
        if (Thread.currentThread().equals(driver)) {
            driversTasks.add(task);
        } else {
            start(task);
        }
    }

    private synchronized void start(Runnable task) {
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

    /**
     * Repeats a step until it returns false. Before each one, and after the last, every task has
     * ended or is blocked.
     */
    void repeatAtRest(BooleanSupplier step) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        try {
            awaitRest();
            while (!done.isDone()) {
                start(() -> drive(step, done));
                awaitRest();
            }
            done.join();
        } catch (CompletionException e) {
            throw new AssertionError("a timer of the node has failed", e.getCause());
        } finally {
            dismissDriver();
        }
    }

    private void drive(BooleanSupplier step, CompletableFuture<Void> done) {
        Runnable timers =
                () -> {
                    try {
                        if (!step.getAsBoolean()) {
                            done.complete(null);
                        }
                    } catch (RuntimeException | Error e) {
                        done.completeExceptionally(e);
                    }
                };
        synchronized (this) {
            driver = Thread.currentThread();
        }
        try {
            for (Runnable next = next(timers);
                    next != null;
                    next = done.isDone() ? null : next(timers)) {
                next.run();
                // As a pool does between two tasks.
                Thread.interrupted();
            }
        } finally {
            synchronized (this) {
                if (Thread.currentThread().equals(driver)) {
                    dismissDriver();
                }
            }
        }
    }

    /** Returns the driver's next work; null if it was dismissed, or other threads are at work. */
    private synchronized @Nullable Runnable next(Runnable timers) {
        if (!Thread.currentThread().equals(driver)) {
            return null;
        }
        driverHasMoved = true;
        if (!driversTasks.isEmpty()) {
            return driversTasks.poll();
        }
        if (!othersRest()) {
            return null;
        }
        lastStepAt = System.nanoTime();
        return timers;
    }

    private synchronized void dismissDriver() {
        driver = null;
        shareDriversTasks();
    }

    private synchronized void shareDriversTasks() {
        while (!driversTasks.isEmpty()) {
            start(driversTasks.poll());
        }
    }

    /** Waits until every task has ended or is blocked. A blocked driver is dismissed. */
    private void awaitRest() {
        synchronized (this) {
            lastStepAt = System.nanoTime();
        }
        while (true) {
            synchronized (this) {
                if (!driverHasMoved) {
                    shareDriversTasks();
                }
                driverHasMoved = false;
                if (atRest()) {
                    dismissDriver();
                    return;
                }
                if (System.nanoTime() - lastStepAt > PATIENCE.toNanos()) {
                    throw new AssertionError(
                            "the node is still at work after "
                                    + PATIENCE
                                    + "; does a listener cause its own messages?");
                }
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
    }

    synchronized boolean atRest() {
        return othersRest() && driversTasks.isEmpty();
    }

    /** Returns whether the tasks of all threads but this one have ended or are blocked. */
    private synchronized boolean othersRest() {
        boolean rest = starting == 0;
        long now = System.nanoTime();
        for (Map.Entry<Thread, Long> worker : lastSeenAtWork.entrySet()) {
            if (worker.getKey().equals(Thread.currentThread())) {
                continue;
            }
            Thread.State state = stateOf(worker.getKey());
            boolean timed = state == Thread.State.TIMED_WAITING;
            if ((state != Thread.State.WAITING && !timed) || isReleased(worker.getKey())) {
                worker.setValue(now);
            }
            rest &= now - worker.getValue() > (timed ? TIMED_WAIT_NANOS : WAIT_NANOS);
        }
        return rest;
    }

    /* A thread that waits for a monitor is at work only while the owner of that monitor is. */
    private Thread.State stateOf(Thread thread) {
        Thread.State state = thread.getState();
        long id = thread.threadId();
        for (int owners = 0;
                state == Thread.State.BLOCKED && id > 0 && owners < MAX_OWNERS;
                owners++) {
            ThreadInfo info = ManagementFactory.getThreadMXBean().getThreadInfo(id);
            // An owner whose future is complete is still listed as waiting.
            long owner = id;
            if (info == null
                    || lastSeenAtWork.keySet().stream()
                            .anyMatch(one -> one.threadId() == owner && isReleased(one))) {
                return Thread.State.RUNNABLE;
            }
            state = info.getThreadState();
            id = info.getLockOwnerId();
        }
        return state;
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
                                                || name.startsWith("io.mpreg.api.")
                                                || name.startsWith("io.mpreg.concurrent."))
                && !future.isReleasable();
    }

    /** Returns whether a thread is still in the wait that had a certain blocker. */
    @SuppressWarnings("ReferenceEquality") // the same instance
    static boolean stillWaits(Thread thread, Object blocker) {
        return !(blocker instanceof ForkJoinPool.ManagedBlocker wait && wait.isReleasable())
                && LockSupport.getBlocker(thread) == blocker;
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
