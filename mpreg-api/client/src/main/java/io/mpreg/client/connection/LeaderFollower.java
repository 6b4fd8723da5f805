package io.mpreg.client.connection;

import io.mpreg.client.ClientThreads;
import io.mpreg.wire.text.LogText;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.EnumSet;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs quick callbacks on the reader thread once it has read the available input, because waking
 * another thread takes longer than they do. If such a callback runs long or waits for a reply, a
 * new thread becomes the reader and the old one does not read again.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
final class LeaderFollower {

    private static final System.Logger LOG = System.getLogger(LeaderFollower.class.getName());

    /** The interval at which the watchdog checks the reader thread. */
    private static final Duration CHECK_INTERVAL = Duration.ofMillis(5);

    /** Idle checks after which the watchdog stops. */
    private static final int IDLE = 20;

    /** The time after which a blocked reader is replaced. */
    private static final long WAITED_NANOS = 4_000_000;

    /**
     * The time after which a running reader is replaced; longer, since it may only lack a
     * processor.
     */
    private static final long RUN_NANOS = 20_000_000;

    private static final Set<Thread.State> WAITING =
            EnumSet.of(Thread.State.BLOCKED, Thread.State.WAITING, Thread.State.TIMED_WAITING);

    /** The time for one round of callbacks. The rest go to callback threads. */
    private static final long BUDGET_NANOS = 1_000_000;

    private final ClientThreads threads;
    private final ArrayDeque<Job> jobs = new ArrayDeque<>();
    private volatile @Nullable Thread reader;
    private BooleanSupplier startReader = () -> false;
    private @Nullable Job running;
    private long since;
    private boolean watched;
    private int idle;

    LeaderFollower(ClientThreads threads) {
        this.threads = threads;
    }

    private record Job(Runnable action, InlineEligibility eligibility) {}

    /**
     * Makes the calling thread the reader.
     *
     * @param other starts another reader; returns false if no thread is available
     */
    synchronized void begin(BooleanSupplier other) {
        startReader = other;
        running = null;
        reader = threads.sharesConnections() ? Thread.currentThread() : null;
    }

    /** Runs a callback on this thread after the current read, or on a callback thread. */
    void run(Runnable action, InlineEligibility eligibility) {
        if (Thread.currentThread() == reader && eligibility.isQuick()) {
            synchronized (this) {
                jobs.add(new Job(action, eligibility));
            }
        } else {
            hand(new Job(action, eligibility));
        }
    }

    private void hand(Job job) {
        threads.callbacks()
                .execute(
                        () -> {
                            long begun = threads.nanos();
                            job.action().run();
                            job.eligibility().took(threads.nanos() - begun);
                        });
    }

    /**
     * Runs the collected callbacks on the reader thread.
     *
     * @return whether the calling thread is still the reader
     */
    boolean work() {
        if (reader == null) {
            return true;
        }
        long now = 0;
        long end = 0;
        while (true) {
            Job job;
            synchronized (this) {
                if (reader != Thread.currentThread()) {
                    return false;
                }
                job = jobs.poll();
                running = job;
                if (job == null) {
                    return true;
                }
                if (end == 0) {
                    now = threads.nanos();
                    end = now + BUDGET_NANOS;
                    watch();
                }
                since = now;
            }
            if (now >= end) {
                handOver(job);
                continue;
            }
            try {
                job.action().run();
            } catch (RuntimeException | AssertionError | LinkageError | StackOverflowError e) {
                LOG.log(System.Logger.Level.WARNING, "a callback failed", LogText.of(e));
            }
            long then = threads.nanos();
            job.eligibility().took(then - now);
            now = then;
        }
    }

    private void handOver(Job job) {
        try {
            hand(job);
        } catch (RejectedExecutionException e) {
            // The client is closing or overloaded; the callback must still run.
            job.action().run();
        }
    }

    /** Signals that the calling thread is about to wait for input from the connection. */
    void beforeBlocking() {
        if (Thread.currentThread() == reader) {
            replaceReader(reader, true);
        }
    }

    /*
     * Replaces a reader whose callback blocks or has run too long.
     */
    private void replaceReader(@Nullable Thread held, boolean waits) {
        ArrayDeque<Job> left;
        synchronized (this) {
            if (running == null || held == null || held != reader) {
                return;
            }
            reader = null;
            if (!startReader.getAsBoolean()) {
                reader = held;
                return;
            }
            if (waits) {
                running.eligibility().waited();
            }
            running = null;
            left = new ArrayDeque<>(jobs);
            jobs.clear();
        }
        left.forEach(this::handOver);
    }

    private synchronized boolean hasRun(long nanos) {
        return running != null && threads.nanos() - since >= nanos;
    }

    private void watch() {
        idle = 0;
        if (!watched) {
            watched = true;
            threads.after(CHECK_INTERVAL, this::check);
        }
    }

    private void check() {
        Thread held = reader;
        boolean waits = held != null && WAITING.contains(held.getState());
        if (hasRun(waits ? WAITED_NANOS : RUN_NANOS)) {
            replaceReader(held, waits);
        }
        synchronized (this) {
            watched = running != null || ++idle < IDLE;
            if (watched) {
                threads.after(CHECK_INTERVAL, this::check);
            }
        }
    }
}
