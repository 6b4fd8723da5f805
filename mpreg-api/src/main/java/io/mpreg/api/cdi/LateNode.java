package io.mpreg.api.cdi;

import io.mpreg.api.Attachment;
import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregException;
import io.mpreg.api.Registration;
import io.mpreg.api.spi.Bridge;
import io.mpreg.api.spi.NodeRegistry;
import io.mpreg.client.ConnectionState;
import io.mpreg.client.RemoteMpregClient;
import io.mpreg.wire.Millis;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the node of one application: finds it on first use, and again after it is replaced.
 *
 * <p><b>Threads.</b> Thread-safe. The thread that publishes a node never runs node or application
 * code from here.
 */
final class LateNode implements AutoCloseable {

    private static final System.Logger LOG = System.getLogger(LateNode.class.getName());

    private final Supplier<Application> surroundings;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final List<AutoCloseable> observers = new ArrayList<>();
    private final AtomicReference<@Nullable Reached> reached = new AtomicReference<>();
    private final Standings standings = new Standings(this);
    private volatile boolean closed;
    private volatile @Nullable Application application;
    private @Nullable Ways ways;

    /**
     * Creates a tracker.
     *
     * @param surroundings captures the application of the calling thread
     */
    LateNode(Supplier<Application> surroundings) {
        this.surroundings = surroundings;
    }

    /** Returns the client of the node, waiting a bounded time for a node. */
    MpregClient client() {
        return reach().client();
    }

    /** Returns the node, waiting a bounded time for one. */
    Reached reach() {
        Reached now = reached.get();
        return now != null ? now : awaited();
    }

    /**
     * Returns whether registrations are direct method calls. Otherwise they end with their
     * connection.
     */
    boolean isDirect() {
        Reached now = reached.get();
        return now == null || now.way() == Attachment.SHARED;
    }

    boolean isCurrent(Reached node) {
        return reached.get() == node;
    }

    /** Returns the node if there is one, without waiting. */
    Optional<Reached> now() {
        Reached known = reached.get();
        if (known != null) {
            return Optional.of(known);
        }
        application();
        lock.lock();
        try {
            return Optional.ofNullable(attempt());
        } finally {
            lock.unlock();
        }
    }

    /** Returns the client of the node if it is reachable now, without waiting. */
    Optional<MpregClient> usable() {
        return now().map(Reached::client)
                .filter(
                        client ->
                                !(client instanceof RemoteMpregClient remote)
                                        || remote.state() == ConnectionState.CONNECTED);
    }

    /** Registers with the current node now, and with every node that replaces it. */
    <R extends Registration> Standing<R> register(Standing<R> standing) {
        reach();
        standings.add(standing);
        try {
            boolean placed = false;
            while (!placed) {
                placed = standing.place(reach(), this::isCurrent);
            }
        } catch (RuntimeException e) {
            forget(standing);
            throw e;
        }
        return standing;
    }

    /**
     * Registers in the background as soon as there is a node, and with every node that replaces it.
     */
    void registerLater(List<? extends Standing<?>> more) {
        more.forEach(standings::add);
        execute(this::look);
    }

    void forget(Standing<?> standing) {
        standings.remove(standing);
    }

    /**
     * Returns the application, which the first call captures from its thread.
     *
     * @throws MpregException {@link ErrorCode#BAD_CONFIGURATION} if its settings are invalid
     */
    Application application() {
        Application known = application;
        if (known != null) {
            return known;
        }
        lock.lock();
        try {
            Application again = application;
            if (again != null) {
                return again;
            }
            if (closed) {
                throw stopping();
            }
            Application here = surroundings.get();
            ways = new Ways(here);
            observers.add(NodeRegistry.onChange(this::nodeChanged));
            observers.add(Bridge.onPublished(this::nodeChanged));
            application = here;
            return here;
        } finally {
            lock.unlock();
        }
    }

    /**
     * Runs a task on an application thread.
     *
     * @return false if the executor refuses it, as it does while the application stops
     */
    boolean execute(Runnable task) {
        try {
            application().threads().callbacks().execute(task);
            return true;
        } catch (RejectedExecutionException e) {
            LOG.log(System.Logger.Level.DEBUG, "the application gives no thread", e);
            return false;
        }
    }

    /** Runs a task on an application thread after a delay. */
    void executeLater(Duration delay, Runnable task) {
        try {
            application().threads().after(delay, () -> execute(task));
        } catch (RejectedExecutionException e) {
            LOG.log(System.Logger.Level.DEBUG, "the application is stopping", e);
        }
    }

    /** Runs on the thread that publishes or withdraws a node. */
    private void nodeChanged() {
        Reached now = reached.get();
        if (now != null && now.way() == Attachment.SHARED && !now.leadsTo(NodeRegistry.current())) {
            reached.compareAndSet(now, null);
        }
        if (closed) {
            return;
        }
        try {
            execute(this::look);
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.DEBUG, "the application cannot look for its node", e);
        }
    }

    /** Looks for a node, and makes the registrations that it lacks. */
    void look() {
        Reached found;
        lock.lock();
        try {
            found = attempt();
            changed.signalAll();
        } finally {
            lock.unlock();
        }
        if (found != null) {
            standings.place(found);
        }
    }

    private Reached awaited() {
        Duration patience = application().settings().patience();
        long left = Millis.bounded(patience).toNanos();
        lock.lock();
        try {
            while (true) {
                Reached found = attempt();
                if (found != null) {
                    return found;
                }
                if (closed) {
                    throw stopping();
                }
                if (left <= 0) {
                    throw nowhere(patience);
                }
                left = changed.awaitNanos(left);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw MpregException.of(
                    ErrorCode.CANCELLED, "interrupted while waiting for a node", Map.of(), e);
        } finally {
            lock.unlock();
        }
    }

    private @Nullable Reached attempt() {
        Reached now = reached.get();
        Ways open = ways;
        if (now != null || closed || open == null) {
            return now;
        }
        Reached found = open.find().orElse(null);
        reached.set(found);
        return found;
    }

    private MpregException nowhere(Duration patience) {
        String name = application().name();
        return MpregException.of(
                ErrorCode.UNAVAILABLE,
                "application '"
                        + name
                        + "' has found no node within "
                        + patience
                        + ": "
                        + Ways.lookedAt()
                        + ". Deploy mpreg.ear in this server, or look in the log why it has not"
                        + " started; or set "
                        + Settings.URL
                        + " to the ws:// or wss:// address of a node elsewhere",
                Map.of("application", name, "waitedMs", patience.toMillis()));
    }

    private static MpregException stopping() {
        return MpregException.of(
                ErrorCode.UNAVAILABLE, "the application is stopping, its client is closed");
    }

    @Override
    public void close() {
        Application used;
        Ways open;
        lock.lock();
        try {
            closed = true;
            used = application;
            open = ways;
            ways = null;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
        observers.forEach(LateNode::end);
        observers.clear();
        standings.close(!isDirect());
        Reached last = reached.getAndSet(null);
        if (open != null) {
            open.close();
        }
        if (last != null && used != null) {
            last.node().ifPresent(node -> node.left(used.name()));
        }
        if (used != null) {
            used.close();
        }
    }

    private static void end(AutoCloseable observer) {
        try {
            observer.close();
        } catch (Exception e) {
            LOG.log(System.Logger.Level.DEBUG, "an observer was gone", e);
        }
    }
}
