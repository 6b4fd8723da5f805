package io.mpreg.api.cdi.outbox;

import io.mpreg.api.spi.Backoff;
import io.mpreg.client.ClientThreads;
import java.time.Duration;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The schedule of an outbox's background work: at once after a commit, and otherwise every second.
 * It has its own thread, because slow consumers may occupy the whole managed executor. Where it
 * gets none, as on the virtual time of the test kit, timers start its steps.
 *
 * <p><b>Threads.</b> Any thread may wake or stop it.
 */
final class RelayLoop implements Runnable {

    private static final System.Logger LOG = System.getLogger(RelayLoop.class.getName());
    static final long POLL_MS = 1000;
    private static final long FIRST_RETRY_MS = 100;
    static final long MAX_RETRY_MS = 5000;
    private static final long STOP_TIMEOUT_MS = 2000;

    private final Executor context;
    private final LongSupplier step;
    private final BlockingQueue<Boolean> woken = new ArrayBlockingQueue<>(1);
    private final CountDownLatch stopping = new CountDownLatch(1);
    private final CountDownLatch stopped = new CountDownLatch(1);
    private final AtomicInteger wakes = new AtomicInteger();

    /** The source of timers and tasks, if the loop has no thread of its own. */
    private volatile @Nullable ClientThreads borrowed;

    private Runnable cancelTimer = () -> {};
    private long pauseMs;
    private long retryMs;

    /**
     * Creates the loop.
     *
     * @param context runs a step in the application's context
     * @param step does a bounded amount of work, and returns the most milliseconds until the next
     *     step
     */
    RelayLoop(Executor context, LongSupplier step) {
        this.context = context;
        this.step = step;
    }

    void start(ClientThreads threads) {
        if (!threads.dedicate(this)) {
            borrowed = threads;
            wake();
        }
    }

    void wake() {
        ClientThreads threads = borrowed;
        if (threads == null) {
            woken.offer(true);
        } else if (stopping.getCount() > 0 && wakes.getAndIncrement() == 0) {
            threads.callbacks().execute(() -> stepWhileWoken(threads));
        }
    }

    private void stepWhileWoken(ClientThreads threads) {
        for (int seen = wakes.get(); seen > 0; seen = wakes.addAndGet(-seen)) {
            cancelTimer.run();
            boolean works = step();
            cancelTimer =
                    works && pauseMs >= POLL_MS
                            ? threads.upkeep(Duration.ofMillis(POLL_MS), this::wake)
                            : threads.after(
                                    Duration.ofMillis(works ? pauseMs : retryMs), this::wake);
        }
    }

    @Override
    public void run() {
        try {
            boolean last = false;
            while (!last) {
                // A last step follows the stop, for the commits just before it.
                last = stopping.getCount() == 0;
                woken.clear();
                if (!step()) {
                    last = stopping.await(retryMs, TimeUnit.MILLISECONDS);
                } else if (pauseMs > 0 && stopping.getCount() > 0) {
                    woken.poll(Math.min(pauseMs, POLL_MS), TimeUnit.MILLISECONDS);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            stopped.countDown();
        }
    }

    private boolean step() {
        try {
            context.execute(() -> pauseMs = step.getAsLong());
            if (retryMs > FIRST_RETRY_MS) {
                LOG.log(System.Logger.Level.INFO, "the outbox relay works again");
            }
            retryMs = 0;
            return true;
        } catch (RuntimeException | Error e) {
            // A single failure is usual: another server's relay may have held the same rows.
            LOG.log(
                    retryMs == FIRST_RETRY_MS
                            ? System.Logger.Level.WARNING
                            : System.Logger.Level.DEBUG,
                    "the outbox relay keeps its rows and will try again: {0}",
                    e.toString());
            retryMs = new Backoff(FIRST_RETRY_MS, MAX_RETRY_MS).after(retryMs);
            return false;
        }
    }

    /** Ends the loop, and waits briefly for its last step. */
    void stop() {
        stopping.countDown();
        wake();
        try {
            if (borrowed == null && !stopped.await(STOP_TIMEOUT_MS, TimeUnit.MILLISECONDS)) {
                LOG.log(
                        System.Logger.Level.INFO,
                        "the outbox relay is still busy; the next start sends its remaining rows");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
