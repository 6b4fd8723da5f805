package io.mpreg.api.cdi.bean;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;

/**
 * The thread that runs an application's startup code, as a held call sees it. Nothing tells what a
 * latch or a loop waits for. So a thread that keeps waiting for other threads, or sleeps again and
 * again, is taken to wait for the call. One that computes, reads a socket or sleeps once is not.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class StartupThread {

    private static final long POLL_MS = 10;

    private final Thread thread = Thread.currentThread();

    /** The receivers that it has waited for, whose later calls pass at once. */
    private final Set<Object> awaited = ConcurrentHashMap.newKeySet();

    /**
     * Blocks until this thread waits for a receiver, and returns false if it has ceased to matter
     * first.
     *
     * @param patience the time for which it must be seen waiting
     */
    boolean awaitDemand(Object receiver, Duration patience, BooleanSupplier matters)
            throws InterruptedException {
        long firstSleep = -1;
        long waitedMs = 0;
        while (thread != Thread.currentThread() && !awaited.contains(receiver)) {
            if (!matters.getAsBoolean()) {
                return false;
            }
            ThreadInfo seen = ManagementFactory.getThreadMXBean().getThreadInfo(thread.getId());
            boolean waits = seen == null || seen.getThreadState() != Thread.State.RUNNABLE;
            if (seen != null
                    && seen.getThreadState() == Thread.State.TIMED_WAITING
                    && seen.getLockInfo() == null) {
                firstSleep = firstSleep < 0 ? seen.getWaitedCount() : firstSleep;
                waits = seen.getWaitedCount() != firstSleep;
            }
            waitedMs = Math.max(0, waitedMs + (waits ? POLL_MS : -POLL_MS));
            if (waitedMs > patience.toMillis()) {
                awaited.add(receiver);
            } else {
                Thread.sleep(POLL_MS);
            }
        }
        return true;
    }
}
