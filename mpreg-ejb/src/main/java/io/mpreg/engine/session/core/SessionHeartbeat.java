package io.mpreg.engine.session.core;

import io.mpreg.engine.time.Timers;
import io.mpreg.wire.ws.CloseCode;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * Looks now and then whether the other end of a session is still there: it must have sent a frame
 * or answered a ping.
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

    /** Begins to look. */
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
        Timers.Timer due = timer;
        if (due != null) {
            due.cancel();
        }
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
        // First, so that nothing that this one meets ends them.
        schedule();
        missed = heard ? 0 : missed + 1;
        heard = false;
        Runnable next =
                missed >= session.host().settings().missedBeats()
                        ? () ->
                                session.close(
                                        CloseCode.GOING_AWAY, missed + " pings were not answered")
                        : session.outbox()::ping;
        try {
            session.host().platform().workers().execute(next);
        } catch (RejectedExecutionException e) {
            LOG.log(Level.DEBUG, "no thread for a heartbeat, the next one will do", e);
        }
    }
}
