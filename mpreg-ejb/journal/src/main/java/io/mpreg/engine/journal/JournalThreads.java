package io.mpreg.engine.journal;

import io.mpreg.engine.journal.log.AppendLog;
import io.mpreg.engine.journal.log.JournalWriter;
import io.mpreg.engine.journal.maintenance.Keeper;
import io.mpreg.engine.journal.spi.JournalSettings;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.Worker;
import java.lang.System.Logger;
import java.time.Duration;

/**
 * The writer thread and the keeper thread of a journal.
 *
 * <p><b>Threads.</b> {@link #start} and {@link #stop} must not run concurrently.
 */
final class JournalThreads {

    private static final Logger LOG = System.getLogger(JournalThreads.class.getName());
    private static final Duration IDLE_WAIT = Duration.ofSeconds(1);
    private static final Duration BLOCKED = Duration.ofMillis(20);
    private static final Duration STOP = Duration.ofSeconds(30);

    private final JournalSettings settings;
    private final AppendLog log;
    private final JournalWriter writer;
    private final Keeper keeper;
    private final Worker writerThread;
    private final Worker keeperThread;
    private volatile boolean started;
    private volatile boolean stopped;

    JournalThreads(
            Platform platform,
            JournalSettings settings,
            AppendLog log,
            JournalWriter writer,
            Keeper keeper) {
        this.settings = settings;
        this.log = log;
        this.writer = writer;
        this.keeper = keeper;
        this.writerThread = Worker.of(platform.threads(), this::write);
        this.keeperThread = Worker.of(platform.threads(), this::keep);
    }

    void start() {
        started = true;
        log.wakeWith(writerThread::wake, keeperThread::wake);
        writerThread.start();
        keeperThread.start();
    }

    /** Stops the threads. The caller must write any pending records. */
    void stop() {
        stopped = true;
        if (started) {
            writerThread.wake();
            keeperThread.wake();
            if (!writerThread.join(STOP) || !keeperThread.join(STOP)) {
                LOG.log(Logger.Level.WARNING, "a thread of the journal did not end in time");
            }
        }
    }

    private void write() {
        while (!stopped) {
            if (!writer.round(true)) {
                writerThread.await(() -> !stopped && !log.hasWork(), settings.spin(), IDLE_WAIT);
            }
        }
    }

    private void keep() {
        while (!stopped) {
            if (keeper.pass() || !keeper.hasWork()) {
                keeperThread.await(() -> !stopped && !keeper.hasWork(), Duration.ZERO, IDLE_WAIT);
            } else {
                // The work is blocked for now, for example by a reader that pins a segment.
                keeperThread.await(() -> !stopped, Duration.ZERO, BLOCKED);
            }
        }
    }
}
