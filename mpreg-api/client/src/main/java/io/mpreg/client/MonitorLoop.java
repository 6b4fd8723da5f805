package io.mpreg.client;

import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregException;
import io.mpreg.api.monitor.ApplicationMonitor;
import io.mpreg.api.monitor.MonitorReading;
import io.mpreg.wire.monitor.ApplicationSetup;
import io.mpreg.wire.monitor.MonitorReport;
import io.mpreg.wire.monitor.OutboxState;
import io.mpreg.wire.monitor.ReceiverReport;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * Reads one monitor in each interval, and reports the result to the application's node. A reading
 * that hangs holds one thread; no further one begins, and the delay is reported in its place.
 *
 * <p><b>Threads.</b> Thread-safe. Readings and reports run on threads of their own, because slow
 * methods may occupy the application's whole pool.
 *
 * @since 0.4
 */
@ApiStatus.Internal
public final class MonitorLoop {

    public static final Duration INTERVAL = Duration.ofSeconds(5);

    private static final System.Logger LOG = System.getLogger(MonitorLoop.class.getName());
    private static final long PATIENCE_MS = 10_000;
    private static final long WITHDRAWAL_MS = 1000;

    /** A monitor that may also describe an outbox. */
    public interface Source extends ApplicationMonitor {
        /** Returns the outbox as the last reading found it. */
        default Optional<OutboxState> outbox() {
            return Optional.empty();
        }

        /** Returns the receivers as the last reading found them. */
        default Optional<List<ReceiverReport>> receivers() {
            return Optional.empty();
        }

        /**
         * Returns the application's settings, beside its receivers.
         *
         * @since 0.5
         */
        default Optional<ApplicationSetup> setup() {
            return Optional.empty();
        }

        /**
         * Runs after a report, in the application's context.
         *
         * @param last whether that was the withdrawal
         */
        default void reported(boolean last) {}

        /** Notes an operator's request, which the next reading carries out. */
        default void retry(MonitorReport.Retry request) {}
    }

    private final String application;
    private final String instance = UUID.randomUUID().toString();
    private final String name;
    private final Source source;
    private final ClientThreads threads;
    private final Executor context;
    private final MonitorReport.Receiver node;
    private final AtomicBoolean reading = new AtomicBoolean();

    /** Held during a report, so that reports arrive in order and the withdrawal is the last. */
    private final ReentrantLock reporting = new ReentrantLock();

    private volatile @Nullable Runnable timer;
    private volatile long readingSince;
    private volatile boolean stopped;
    private volatile boolean reported;
    private String lastRefusal = "";

    public MonitorLoop(
            String application,
            String name,
            Source source,
            ClientThreads threads,
            Executor context,
            MonitorReport.Receiver node) {
        this.application = fitted(application);
        this.name = fitted(name);
        this.source = source;
        this.threads = threads;
        this.context = context;
        this.node = node;
    }

    /** Returns the way to whichever node a client has at the time of a report. */
    public static MonitorReport.Receiver to(Supplier<Optional<MpregClient>> connected) {
        return report ->
                connected
                        .get()
                        .map(MpregClient::monitor)
                        .filter(MonitorReport.Receiver.class::isInstance)
                        .flatMap(to -> ((MonitorReport.Receiver) to).report(report));
    }

    private static String fitted(String name) {
        return name.substring(0, Math.min(name.length(), MonitorReport.MAX_NAME));
    }

    /** Begins the readings. The first one leaves the application a second to finish its start. */
    public void start() {
        tickAfter(Duration.ofSeconds(1));
    }

    private void tickAfter(Duration delay) {
        try {
            timer = threads.upkeep(delay, this::tick);
        } catch (RejectedExecutionException e) {
            LOG.log(Level.DEBUG, "the application is stopping", e);
        }
    }

    private void tick() {
        if (stopped) {
            return;
        }
        tickAfter(INTERVAL);
        readNow();
    }

    /**
     * Begins a reading, unless one is under way.
     *
     * @since 0.6
     */
    public void readNow() {
        long now = threads.millis();
        if (reading.compareAndSet(false, true)) {
            readingSince = now;
            if (!runApart(this::read)) {
                reading.set(false);
            }
        } else if (now - readingSince >= PATIENCE_MS) {
            String delay = "it has not answered for " + (now - readingSince) / 1000 + " s";
            runApart(() -> report(Optional.of(MonitorReading.degraded(delay))));
        }
    }

    private boolean runApart(Runnable work) {
        try {
            if (!threads.dedicate(work)) {
                threads.callbacks().execute(work);
            }
            return true;
        } catch (RejectedExecutionException e) {
            LOG.log(Level.DEBUG, "no thread for a monitor", e);
            return false;
        }
    }

    private void read() {
        try {
            context.execute(
                    () -> {
                        report(Optional.of(outcome()));
                        // A stop that has found nothing to withdraw sends no last report.
                        if (!stopped) {
                            source.reported(false);
                        }
                    });
        } catch (RuntimeException e) {
            LOG.log(Level.DEBUG, "the application's context is not available", e);
        } finally {
            reading.set(false);
        }
    }

    private MonitorReading outcome() {
        try {
            return Objects.requireNonNull(source.read(), "read() returned null");
        } catch (Exception | Error e) {
            LOG.log(Level.DEBUG, "monitor '" + name + "' has failed", e);
            return MonitorReading.degraded("it has failed: " + e);
        }
    }

    /* While an earlier report waits for the node, this one is left out. */
    private void report(Optional<MonitorReading> latest) {
        if (!reporting.tryLock()) {
            return;
        }
        try {
            if (stopped == latest.isEmpty()) {
                reported = true;
                node.report(
                                new MonitorReport(
                                        application,
                                        instance,
                                        name,
                                        latest,
                                        source.outbox(),
                                        source.receivers(),
                                        source.setup()))
                        .ifPresent(source::retry);
                lastRefusal = "";
            }
        } catch (MpregException e) {
            boolean isNew = !stopped && !lastRefusal.equals(e.code().id());
            lastRefusal = e.code().id();
            LOG.log(
                    isNew ? Level.WARNING : Level.DEBUG,
                    "the node has not taken the report of monitor ''{0}'': {1} {2}",
                    name,
                    e.code().id(),
                    e.getMessage());
        } finally {
            reporting.unlock();
        }
    }

    /**
     * Ends the readings, and withdraws the monitor. It waits briefly for that, because the
     * application closes its client next. A node that misses the withdrawal drops the monitor when
     * its last report is too old.
     */
    public void stop() {
        stopped = true;
        Optional.ofNullable(timer).ifPresent(Runnable::run);
        CountDownLatch withdrawn = new CountDownLatch(1);
        try {
            if (reported
                    && runApart(() -> withdraw(withdrawn))
                    && !withdrawn.await(WITHDRAWAL_MS, TimeUnit.MILLISECONDS)) {
                LOG.log(Level.DEBUG, "monitor ''{0}'' is not withdrawn yet", name);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /* Unlike a reading, a withdrawal waits for an earlier report. */
    private void withdraw(CountDownLatch withdrawn) {
        reporting.lock();
        try {
            report(Optional.empty());
            context.execute(() -> source.reported(true));
        } catch (RuntimeException e) {
            LOG.log(Level.DEBUG, "the application's context is not available", e);
        } finally {
            reporting.unlock();
            withdrawn.countDown();
        }
    }
}
