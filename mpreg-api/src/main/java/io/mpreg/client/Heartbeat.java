package io.mpreg.client;

import io.mpreg.api.MpregException;
import java.time.Duration;

/**
 * Pings the node at an interval, and closes the link if the node stays silent.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
final class Heartbeat {

    private static final System.Logger LOG = System.getLogger(Heartbeat.class.getName());

    private final ClientThreads threads;
    private final int most;
    private final String target;
    private final Runnable ask;
    private final Runnable giveUp;
    private volatile int missed;
    private volatile boolean over;
    private volatile Runnable next = () -> {};

    /**
     * Creates a heartbeat that is not started yet.
     *
     * @param most the limit of unanswered pings
     * @param target the node, for the log
     * @param ask sends a ping
     * @param giveUp called once, when the limit is reached
     */
    Heartbeat(ClientThreads threads, int most, String target, Runnable ask, Runnable giveUp) {
        this.threads = threads;
        this.most = most;
        this.target = target;
        this.ask = ask;
        this.giveUp = giveUp;
    }

    void start(Duration pace) {
        next = threads.after(pace, () -> beat(pace));
        if (over) {
            next.run();
        }
    }

    private void beat(Duration pace) {
        if (over) {
            return;
        }
        if (missed >= most) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "{0} has not answered {1} pings; the connection is given up",
                    target,
                    missed);
            giveUp.run();
            return;
        }
        missed++;
        try {
            ask.run();
        } catch (MpregException e) {
            LOG.log(System.Logger.Level.DEBUG, "no ping", e);
        }
        start(pace);
    }

    /** Records that a frame has arrived. */
    void heard() {
        if (missed != 0) {
            missed = 0;
        }
    }

    void stop() {
        over = true;
        next.run();
    }
}
