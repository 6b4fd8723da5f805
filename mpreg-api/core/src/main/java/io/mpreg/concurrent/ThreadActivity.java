package io.mpreg.concurrent;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import org.jspecify.annotations.Nullable;

/**
 * Tells a thread that is blocked from one that computes. A thread that waits in a socket or a file
 * is {@code RUNNABLE}, like one that computes, but it is in native code and uses no processor.
 *
 * <p><b>Threads.</b> For one observing thread.
 */
final class ThreadActivity {

    /** The processor time between two checks below which a thread in native code waits there. */
    private static final long IDLE_NANOS = 500_000;

    final Thread thread;

    private long lastWaiting = -1;
    private long processorTime;

    ThreadActivity(Thread thread) {
        this.thread = thread;
    }

    /**
     * Returns whether the thread waits now, and did so at the check before. A single look would
     * also count threads that only pass through a lock or a system call.
     *
     * @param check the number of this check, from 1
     */
    boolean isBlocked(long check) {
        boolean waitedBefore = lastWaiting == check - 1;
        if (thread.getState() != Thread.State.RUNNABLE) {
            lastWaiting = check;
            return waitedBefore;
        }
        if (!Jvm.isInNative(thread)) {
            return false;
        }
        long before = processorTime;
        processorTime = Jvm.processorTime(thread);
        lastWaiting = check;
        return waitedBefore && processorTime - before < IDLE_NANOS;
    }

    /** The JVM's view of its threads, which is loaded when a pool is first short of them. */
    private static final class Jvm {
        private static final @Nullable ThreadMXBean THREADS = find();

        private static @Nullable ThreadMXBean find() {
            try {
                return ManagementFactory.getThreadMXBean();
            } catch (LinkageError withoutTheModule) {
                return null;
            }
        }

        /* Where the JVM cannot tell, a thread too many is better than a task that never runs. */
        @SuppressWarnings("deprecation") // Thread.threadId needs Java 19
        static boolean isInNative(Thread thread) {
            ThreadInfo info = THREADS == null ? null : THREADS.getThreadInfo(thread.getId());
            return info == null || info.isInNative();
        }

        @SuppressWarnings("deprecation") // likewise
        static long processorTime(Thread thread) {
            return THREADS != null && THREADS.isThreadCpuTimeSupported()
                    ? THREADS.getThreadCpuTime(thread.getId())
                    : 0;
        }
    }
}
