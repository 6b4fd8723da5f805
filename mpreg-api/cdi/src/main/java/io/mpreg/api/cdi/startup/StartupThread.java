package io.mpreg.api.cdi.startup;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A thread of a starting application, as its stack shows it. Reading a stack pauses the JVM, so it
 * is read once for each wait, and seldom while the thread runs.
 *
 * <p><b>Threads.</b> One thread at a time.
 */
final class StartupThread {

    /** The time for which the stack of a running thread is taken to stay the same. */
    static final long FRESH_MS = 200;

    /**
     * The time for which a send is taken to wait for its node, and not for room at its receiver.
     */
    private static final long SLOW_SEND_MS = 10_000;

    private static final String CLIENT = "io.mpreg.api.cdi.client.Injected";

    /** The code in which a thread waits for a lock or a migration. */
    private static final List<String> UNRELATED =
            List.of(
                    "io.mpreg.api.cdi.lock.InjectedLocks",
                    "java.util.concurrent.locks.Reentrant",
                    "java.util.concurrent.locks.StampedLock",
                    "org.flywaydb.",
                    "liquibase.");

    private static final Set<String> SIGNALS =
            Set.of("await", "awaitNanos", "awaitUninterruptibly", "wait", "take", "poll");
    private static final Set<String> JOINS =
            Set.of("get", "join", "invokeAll", "invokeAny", "awaitTermination");

    /** The things that a thread may be doing. */
    enum Activity {
        /**
         * It computes, reads a socket, sleeps once, or waits for a connection, lock or migration.
         */
        WORKS,
        /** It sleeps again and again, or waits within a library. */
        POLLS,
        /** It waits for the result of a function. */
        CALLS,
        /** Its own code waits on a latch, queue, condition or {@code CompletableFuture}. */
        AWAITS
    }

    /**
     * The state of the thread.
     *
     * @param site the frames of the application's code; empty if it runs none
     * @param since the time from which this wait or loop counts
     * @param joins whether it may wait for the task or the lock of another thread
     * @param inStage whether it waits for a {@code CompletableFuture}, or runs the task of one
     */
    record Sight(
            Activity activity,
            List<StackTraceElement> site,
            long since,
            boolean joins,
            boolean inStage) {}

    private record FirstWait(long time, long number) {}

    private static final Sight GONE = new Sight(Activity.WORKS, List.of(), 0, false, false);

    private final ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    private final long id;
    private final Predicate<StackTraceElement> isOwn;

    /** The first timed wait at each site. A further one there shows a loop. */
    private final Map<List<StackTraceElement>, FirstWait> loops = new HashMap<>();

    private @Nullable ThreadInfo read;
    private Sight sight = GONE;

    StartupThread(long id, Predicate<StackTraceElement> isOwn) {
        this.id = id;
        this.isOwn = isOwn;
    }

    Sight look(long now) {
        if (hasMoved(now)) {
            read = threads.getThreadInfo(id, Integer.MAX_VALUE);
            sight = read == null ? GONE : judge(read, now);
        }
        return sight;
    }

    private boolean hasMoved(long now) {
        ThreadInfo brief = threads.getThreadInfo(id);
        if (brief == null || read == null || brief.getThreadState() != read.getThreadState()) {
            return true;
        }
        return waits(brief)
                ? brief.getWaitedCount() != read.getWaitedCount()
                : now - sight.since() >= FRESH_MS;
    }

    private static boolean waits(ThreadInfo thread) {
        return thread.getThreadState() == Thread.State.WAITING
                || thread.getThreadState() == Thread.State.TIMED_WAITING;
    }

    private Sight judge(ThreadInfo thread, long now) {
        List<StackTraceElement> stack = List.of(thread.getStackTrace());
        List<StackTraceElement> site = stack.stream().filter(isOwn).toList();
        List<StackTraceElement> called = stack.stream().takeWhile(isOwn.negate()).toList();
        boolean inStage = has(stack, "java.util.concurrent.CompletableFuture");
        if (!waits(thread) || site.isEmpty() || called.isEmpty() || isUnrelated(stack)) {
            return new Sight(Activity.WORKS, site, now, thread.getLockOwnerId() > 0, inStage);
        }
        if (has(called, CLIENT)) {
            // Many short operations in a row are no wait.
            return has(called, CLIENT + "Rpc")
                    ? new Sight(Activity.CALLS, site, now, false, inStage)
                    : new Sight(Activity.POLLS, site, now + SLOW_SEND_MS, false, inStage);
        }
        FirstWait wait = new FirstWait(now, thread.getWaitedCount());
        FirstWait first =
                thread.getThreadState() == Thread.State.TIMED_WAITING
                        ? loops.computeIfAbsent(site, any -> wait)
                        : wait;
        if (thread.getLockInfo() == null && thread.getThreadState() == Thread.State.TIMED_WAITING) {
            return new Sight(
                    first.number() == wait.number() ? Activity.WORKS : Activity.POLLS,
                    site,
                    first.time(),
                    false,
                    inStage);
        }
        String method = called.get(called.size() - 1).getMethodName();
        boolean joins = JOINS.contains(method);
        boolean awaits =
                called.get(called.size() - 1).getClassName().startsWith("java.")
                        && (SIGNALS.contains(method) || (joins && inStage));
        return new Sight(
                awaits ? Activity.AWAITS : Activity.POLLS, site, first.time(), joins, inStage);
    }

    private static boolean isUnrelated(List<StackTraceElement> stack) {
        return UNRELATED.stream().anyMatch(prefix -> has(stack, prefix))
                || stack.stream().anyMatch(frame -> frame.getMethodName().equals("getConnection"));
    }

    private static boolean has(List<StackTraceElement> frames, String prefix) {
        return frames.stream().anyMatch(frame -> frame.getClassName().startsWith(prefix));
    }
}
