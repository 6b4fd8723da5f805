package io.mpreg.jmx;

import io.mpreg.api.spi.ServerRuntime;
import io.mpreg.engine.session.Sessions;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.ThreadTimers;
import io.mpreg.engine.time.Timers;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.management.AttributeNotFoundException;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import javax.management.ReflectionException;
import org.jspecify.annotations.Nullable;

/**
 * Closes client connections as soon as the server stops accepting requests. Open Liberty waits up
 * to 30 s for connections and cuts them before it stops applications, but its endpoint MBean shows
 * the shutdown immediately.
 *
 * <p>{@code server pause} holds the MBean's lock for those 30 s. So the MBean is read on a thread
 * of its own, and a read that stays blocked on a lock counts as a pause, unless the lock's owner is
 * pausing a message-driven bean.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public final class EndpointWatch implements AutoCloseable {

    /**
     * Poll interval. With no upgraded connections to wait for, Liberty cuts its own WebSockets
     * within milliseconds, usually before the next poll.
     */
    static final Duration INTERVAL = Duration.ofMillis(200);

    /** The number of polls in a row that find the read blocked before it counts as a pause. */
    static final int BLOCKED_POLLS = 3;

    private static final Logger LOG = System.getLogger(EndpointWatch.class.getName());

    private final Timers timers;
    private final Timers reader;
    private final BooleanSupplier paused;
    private final Consumer<Boolean> follower;
    private volatile boolean closed;
    private volatile Timers.@Nullable Timer next;
    private volatile @Nullable Thread readerThread;

    // Confined to the timer's thread.
    private boolean reading;
    private int blockedPolls;

    /**
     * Starts watching.
     *
     * @param reader runs the reads, which may block
     * @param follower told at each poll, on the timer's thread, whether the server is paused
     */
    EndpointWatch(
            Timers timers, Timers reader, BooleanSupplier paused, Consumer<Boolean> follower) {
        this.timers = timers;
        this.reader = reader;
        this.paused = paused;
        this.follower = follower;
        schedule();
    }

    /** Returns the reaction to each poll: the hand-over first, and then the closing. */
    static Consumer<Boolean> closing(
            Sessions sessions, @Nullable Departure departure, Consumer<Boolean> cluster) {
        return paused -> {
            boolean closes = departure == null ? paused : departure.isComplete(paused);
            if (closes) {
                sessions.closeRemote("the server takes no more requests");
            }
            cluster.accept(closes);
        };
    }

    /**
     * Starts watching, or returns null if the server has no such MBean and needs no watch.
     *
     * @param departure the work that precedes the closing; null for none
     * @param cluster told at each poll whether the server is paused
     */
    public static @Nullable EndpointWatch of(
            Sessions sessions,
            Platform platform,
            @Nullable Departure departure,
            Consumer<Boolean> cluster) {
        MBeanServer beans = ManagementFactory.getPlatformMBeanServer();
        try {
            ObjectName endpoints =
                    new ObjectName("WebSphere:feature=kernel,name=ServerEndpointControl");
            if (!beans.isRegistered(endpoints)) {
                ServerRuntime.missingOnLiberty(endpoints, Departure.UNANNOUNCED);
            }
            return beans.isRegistered(endpoints)
                    ? new EndpointWatch(
                            platform.timers(),
                            new ThreadTimers(platform.threads()),
                            () -> isPaused(beans, endpoints),
                            closing(sessions, departure, cluster))
                    : null;
        } catch (JMException e) {
            throw new IllegalStateException("invalid MBean name", e);
        }
    }

    private static boolean isPaused(MBeanServer beans, ObjectName endpoints) {
        try {
            return Boolean.TRUE.equals(beans.getAttribute(endpoints, "Paused"))
                    || onlyBeansAreLeft(beans, endpoints);
        } catch (AttributeNotFoundException | ReflectionException e) {
            ServerRuntime.missingOnLiberty(e, Departure.UNANNOUNCED);
            return false;
        } catch (JMException | RuntimeException e) {
            LOG.log(Level.DEBUG, "cannot read whether the endpoints are paused", e);
            return false;
        }
    }

    /*
     * Message-driven beans are endpoints too, named application#module#bean. At a shutdown they
     * do not count as paused until the wait for the connections is over.
     */
    private static boolean onlyBeansAreLeft(MBeanServer beans, ObjectName endpoints)
            throws JMException {
        List<?> all = (List<?>) beans.invoke(endpoints, "listEndpoints", null, null);
        List<String> ports =
                all.stream().map(String::valueOf).filter(name -> !name.contains("#")).toList();
        Object[] targets = {String.join(",", ports)};
        String[] signature = {String.class.getName()};
        return !ports.isEmpty()
                && ports.size() < all.size()
                && Boolean.TRUE.equals(beans.invoke(endpoints, "isPaused", targets, signature));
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
        if (!reading) {
            reading = true;
            blockedPolls = 0;
            reader.schedule(Duration.ZERO, this::read);
            return;
        }
        Thread thread = readerThread;
        blockedPolls =
                thread != null && thread.getState() == Thread.State.BLOCKED && !waitsForBean(thread)
                        ? blockedPolls + 1
                        : 0;
        if (blockedPolls >= BLOCKED_POLLS) {
            follower.accept(true);
        }
    }

    /**
     * Returns whether a thread waits for a lock whose owner is in the container of message-driven
     * beans.
     */
    private static boolean waitsForBean(Thread reader) {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        ThreadInfo waiting = threads.getThreadInfo(reader.threadId());
        ThreadInfo owner =
                waiting == null || waiting.getLockOwnerId() < 0
                        ? null
                        : threads.getThreadInfo(waiting.getLockOwnerId(), Integer.MAX_VALUE);
        return owner != null
                && Stream.of(owner.getStackTrace())
                        .anyMatch(frame -> frame.getClassName().contains("MessageEndpointFactory"));
    }

    private void read() {
        readerThread = Thread.currentThread();
        boolean isPaused = paused.getAsBoolean();
        timers.schedule(
                Duration.ZERO,
                () -> {
                    reading = false;
                    if (!closed) {
                        follower.accept(isPaused);
                    }
                });
    }

    @Override
    public void close() {
        closed = true;
        Timers.cancel(next);
        if (reader instanceof ThreadTimers own) {
            own.close();
        }
    }
}
