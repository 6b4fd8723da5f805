package io.mpreg.ejb.session;

import io.mpreg.engine.session.Sessions;
import io.mpreg.engine.time.Timers;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.jspecify.annotations.Nullable;

/**
 * Closes client connections as soon as the server stops accepting requests. Open Liberty waits up
 * to 30 s for connections and cuts them before it stops applications, but its endpoint MBean shows
 * the shutdown immediately.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public final class EndpointWatch implements AutoCloseable {

    /**
     * Poll interval. With no upgraded connections to wait for, Liberty cuts its own WebSockets
     * within milliseconds, usually before the next poll.
     */
    static final Duration INTERVAL = Duration.ofMillis(200);

    private static final Logger LOG = System.getLogger(EndpointWatch.class.getName());

    private final Sessions sessions;
    private final Timers timers;
    private final BooleanSupplier paused;
    private final Consumer<Boolean> cluster;
    private volatile boolean closed;
    private volatile Timers.@Nullable Timer next;

    EndpointWatch(
            Sessions sessions, Timers timers, BooleanSupplier paused, Consumer<Boolean> cluster) {
        this.cluster = cluster;
        this.sessions = sessions;
        this.timers = timers;
        this.paused = paused;
        schedule();
    }

    /**
     * Starts watching, or returns null if the server has no such MBean and needs no watch.
     *
     * @param departure the work that precedes the closing; null for none
     * @param cluster told at each poll whether the server is paused
     */
    public static @Nullable EndpointWatch of(
            Sessions sessions,
            Timers timers,
            @Nullable Departure departure,
            Consumer<Boolean> cluster) {
        MBeanServer beans = ManagementFactory.getPlatformMBeanServer();
        try {
            ObjectName endpoints =
                    new ObjectName("WebSphere:feature=kernel,name=ServerEndpointControl");
            return beans.isRegistered(endpoints)
                    ? new EndpointWatch(
                            sessions,
                            timers,
                            () ->
                                    departure == null
                                            ? isPaused(beans, endpoints)
                                            : departure.isComplete(isPaused(beans, endpoints)),
                            cluster)
                    : null;
        } catch (JMException e) {
            throw new IllegalStateException("invalid MBean name", e);
        }
    }

    private static boolean isPaused(MBeanServer beans, ObjectName endpoints) {
        try {
            return Boolean.TRUE.equals(beans.getAttribute(endpoints, "Paused"));
        } catch (JMException | RuntimeException e) {
            LOG.log(Level.DEBUG, "cannot read whether the endpoints are paused", e);
            return false;
        }
    }

    private void schedule() {
        next = timers.schedule(INTERVAL, this::poll);
        if (closed) {
            close();
        }
    }

    private void poll() {
        if (closed) {
            return;
        }
        schedule();
        boolean isPaused = paused.getAsBoolean();
        if (isPaused) {
            sessions.closeRemote("the server takes no more requests");
        }
        cluster.accept(isPaused);
    }

    @Override
    public void close() {
        closed = true;
        Timers.Timer due = next;
        if (due != null) {
            due.cancel();
        }
    }
}
