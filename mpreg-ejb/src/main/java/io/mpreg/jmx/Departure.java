package io.mpreg.jmx;

import io.mpreg.api.spi.ServerRuntime;
import io.mpreg.engine.time.Platform;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.management.AttributeChangeNotification;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.Notification;
import javax.management.NotificationListener;
import javax.management.ObjectName;
import org.jspecify.annotations.Nullable;

/**
 * The hand-over of a member's clients and queues at the first sign of its server's stop. Both
 * servers cut all connections before they stop applications. Open Liberty is polled by {@link
 * EndpointWatch}; WildFly notifies listeners of its state, and waits for them.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class Departure implements NotificationListener, AutoCloseable {
    static final String UNANNOUNCED =
            "the node learns of a stop too late for its hand-over; drain it first";
    static final String WILDFLY_STATE = "jboss.root:type=state";

    /** Shorter than the 30 s for which Open Liberty keeps the connections. */
    static final Duration LIMIT = Duration.ofSeconds(25);

    private static final Logger LOG = System.getLogger(Departure.class.getName());

    private final MBeanServer beans;
    private final Platform platform;
    private final Runnable leave;
    private final Runnable stay;
    private @Nullable CompletableFuture<Void> leaving;

    /**
     * Creates the departure and listens to the server.
     *
     * @param leave does the hand-over, and may block
     * @param stay runs if the server resumes
     */
    public Departure(MBeanServer beans, Platform platform, Runnable leave, Runnable stay) {
        this.beans = beans;
        this.platform = platform;
        this.leave = leave;
        this.stay = stay;
        try {
            beans.addNotificationListener(new ObjectName(WILDFLY_STATE), this, null, null);
        } catch (JMException | RuntimeException e) {
            ServerRuntime.missingOnWildFly(e, UNANNOUNCED);
        }
    }

    /**
     * Follows the state of the server without blocking, and returns whether the connections may be
     * cut.
     */
    public boolean isComplete(boolean paused) {
        if (!paused) {
            cancel();
        }
        return paused && begin().isDone();
    }

    @Override
    public void handleNotification(Notification notification, Object unused) {
        if (notification instanceof AttributeChangeNotification change) {
            switch (String.valueOf(change.getNewValue()).toLowerCase(Locale.ROOT)) {
                case "suspending", "stopping" -> begin().join();
                case "normal" -> cancel();
                default -> {}
            }
        }
    }

    /** Waits for the hand-over, or does it on the calling thread if it has not begun. */
    public void finish() {
        try {
            begin(Runnable::run).get(LIMIT.toSeconds(), TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException | RuntimeException e) {
            LOG.log(Level.WARNING, "the hand-over to the other nodes is incomplete", e);
        }
    }

    private CompletableFuture<Void> begin() {
        return begin(platform.workers());
    }

    private synchronized CompletableFuture<Void> begin(Executor thread) {
        if (leaving != null) {
            return leaving;
        }
        CompletableFuture<Void> done = new CompletableFuture<>();
        leaving = done;
        platform.timers().schedule(LIMIT, () -> done.complete(null));
        thread.execute(
                () -> {
                    try {
                        leave.run();
                    } finally {
                        done.complete(null);
                    }
                });
        return done;
    }

    private synchronized void cancel() {
        if (leaving != null && leaving.isDone()) {
            leaving = null;
            stay.run();
        }
    }

    @Override
    public void close() {
        try {
            beans.removeNotificationListener(new ObjectName(WILDFLY_STATE), this);
        } catch (JMException | RuntimeException e) {
            LOG.log(Level.DEBUG, "the server had no listener to remove", e);
        }
    }
}
