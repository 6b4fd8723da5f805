package io.mpreg.engine.session.core;

import io.mpreg.engine.time.Timers;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * Pings the client periodically, and ends the session if it sends neither frames nor pongs.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
final class SessionHeartbeat {

    private static final Logger LOG = System.getLogger(SessionHeartbeat.class.getName());

    private final SessionCore session;
    private volatile boolean heard;
    private int missed;
    private volatile boolean stopped;
    private volatile Timers.@Nullable Timer timer;

    SessionHeartbeat(SessionCore session) {
        this.session = session;
    }

    void start() {
        heard = true;
        schedule();
    }

    void heard() {
        if (!heard) {
            heard = true;
        }
    }

    void stop() {
        stopped = true;
        Timers.cancel(timer);
    }

    private void schedule() {
        timer =
                session.host()
                        .platform()
                        .timers()
                        .schedule(session.host().settings().heartbeat(), this::beat);
        if (stopped) {
            stop();
        }
    }

    private void beat() {
        // Reschedule first, so that a failure below does not stop the heartbeat.
        schedule();
        session.health().trim();
        missed = heard ? 0 : missed + 1;
        heard = false;
        Runnable next =
                missed >= session.host().settings().missedBeats()
                        ? () -> session.closeSilent(missed + " pings were not answered")
                        : session.outbox()::ping;
        try {
            session.host().platform().workers().execute(next);
        } catch (RejectedExecutionException e) {
            LOG.log(Level.DEBUG, "skipped a heartbeat because no thread is available", e);
        }
    }
}
