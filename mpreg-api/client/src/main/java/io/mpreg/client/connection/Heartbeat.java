package io.mpreg.client.connection;

import io.mpreg.api.MpregException;
import io.mpreg.client.ClientThreads;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Pings the node at an interval, and closes the link if the node stays silent.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
final class Heartbeat {

    private static final System.Logger LOG = System.getLogger(Heartbeat.class.getName());

    private final ClientThreads threads;
    private final int maxMissed;
    private final String target;
    private final Runnable ping;
    private final Runnable giveUp;
    private final AtomicInteger missed = new AtomicInteger();
    private volatile boolean over;
    private volatile Runnable next = () -> {};

    /**
     * Creates a heartbeat that is not started yet.
     *
     * @param maxMissed the limit of unanswered pings
     * @param target the node, for the log
     * @param ping sends a ping
     * @param giveUp called once, when the limit is reached
     */
    Heartbeat(ClientThreads threads, int maxMissed, String target, Runnable ping, Runnable giveUp) {
        this.threads = threads;
        this.maxMissed = maxMissed;
        this.target = target;
        this.ping = ping;
        this.giveUp = giveUp;
    }

    void start(Duration interval) {
        next = threads.after(interval, () -> beat(interval));
        if (over) {
            next.run();
        }
    }

    private void beat(Duration interval) {
        if (over) {
            return;
        }
        if (missed.get() >= maxMissed) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "{0} has not answered {1} pings; closing the connection",
                    target,
                    missed.get());
            giveUp.run();
            return;
        }
        missed.incrementAndGet();
        try {
            ping.run();
        } catch (MpregException e) {
            LOG.log(System.Logger.Level.DEBUG, "a ping could not be sent", e);
        }
        start(interval);
    }

    /** Records that a frame has arrived. */
    void heard() {
        if (missed.get() != 0) {
            missed.set(0);
        }
    }

    void stop() {
        over = true;
        next.run();
    }
}
