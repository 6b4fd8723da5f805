package io.mpreg.concurrent;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Tells a thread that is blocked from one that computes. A thread that waits in a socket or a file
 * is {@code RUNNABLE}, like one that computes, but it is in native code and uses no processor.
 *
 * <p><b>Threads.</b> For one observing thread.
 */
final class ThreadActivity {

    /**
     * The processor time between two checks below which a thread in native code, or at a lock, has
     * waited there.
     */
    private static final long IDLE_NANOS = 500_000;

    /** The checks that pass while each processor serves one computing thread. */
    private static final int CHECKS_PER_TURN = 4;

    final Thread thread;

    private long lastWaiting = -1;
    private int waits;
    private boolean atLock;
    private long processorTime;

    ThreadActivity(Thread thread) {
        this.thread = thread;
    }

    /**
     * The result of a check.
     *
     * @param blocked the number of threads that are blocked
     * @param longestOpen the most checks in a row at which a thread has waited that does not count
     *     as blocked yet; 0 if there is none
     */
    record Census(int blocked, int longestOpen) {}

    /**
     * Counts the threads that are blocked. A thread must be seen waiting several times in a row, or
     * one that only passes through a lock or a system call would count. The more threads compute,
     * the longer that passage takes, because it or the lock's owner waits for a processor.
     *
     * @param check the number of this check, from 1
     */
    static Census count(List<ThreadActivity> threads, long check) {
        Set<Thread> computes =
                Jvm.computing(
                        threads.stream()
                                .map(one -> one.thread)
                                .filter(one -> one.getState() == Thread.State.RUNNABLE)
                                .toList());
        int[] waits =
                threads.stream()
                        .mapToInt(one -> one.look(check, computes.contains(one.thread)))
                        .toArray();
        // Threads that compute all queue at a lock whose owner has lost its processor.
        long computing =
                IntStream.range(0, waits.length)
                        .filter(i -> waits[i] == 0 || threads.get(i).atLock)
                        .count();
        long needed =
                2 + CHECKS_PER_TURN * (computing / Runtime.getRuntime().availableProcessors());
        return new Census(
                (int) IntStream.of(waits).filter(checks -> checks >= needed).count(),
                IntStream.of(waits).filter(checks -> checks < needed).max().orElse(0));
    }

    /** Returns the number of checks in a row at which the thread has waited; 0 if it computes. */
    private int look(long check, boolean computes) {
        int before = lastWaiting == check - 1 ? waits : 0;
        Thread.State state = thread.getState();
        Object blocker = LockSupport.getBlocker(thread);
        atLock =
                state == Thread.State.BLOCKED
                        || (blocker != null
                                && blocker.getClass().getNestHost() == ReentrantLock.class);
        if (computes) {
            return 0;
        }
        if (atLock || state == Thread.State.RUNNABLE) {
            long earlier = processorTime;
            processorTime = Jvm.processorTime(thread);
            before = processorTime - earlier < IDLE_NANOS ? before : 0;
        }
        lastWaiting = check;
        waits = Math.min(before, Integer.MAX_VALUE - 1) + 1;
        return waits;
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

        /*
         * One call for all threads, because OpenJ9 stops the whole JVM for each. Where the JVM cannot
         * tell, a thread too many is better than a task that never runs.
         */
        static Set<Thread> computing(List<Thread> runnable) {
            if (THREADS == null || runnable.isEmpty()) {
                return Set.of();
            }
            ThreadInfo[] infos =
                    THREADS.getThreadInfo(runnable.stream().mapToLong(Thread::threadId).toArray());
            return IntStream.range(0, infos.length)
                    .filter(i -> infos[i] != null && !infos[i].isInNative())
                    .mapToObj(runnable::get)
                    .collect(Collectors.toSet());
        }

        static long processorTime(Thread thread) {
            return THREADS != null && THREADS.isThreadCpuTimeSupported()
                    ? THREADS.getThreadCpuTime(thread.threadId())
                    : 0;
        }
    }
}
