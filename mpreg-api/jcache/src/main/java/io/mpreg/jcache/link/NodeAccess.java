package io.mpreg.jcache.link;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregAccessException;
import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregUnavailableException;
import io.mpreg.api.cache.CacheClient;
import io.mpreg.api.codec.Codecs;
import io.mpreg.client.ClientThreads;
import io.mpreg.client.ConnectionState;
import io.mpreg.client.MpregClients;
import io.mpreg.client.NodeFinder;
import io.mpreg.client.RemoteMpregClient;
import io.mpreg.jcache.settings.ManagerSettings;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A manager's client and threads. Neither exists before its first use.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class NodeAccess implements AutoCloseable {
    private static final Duration RETRY = Duration.ofSeconds(1);

    private final ManagerSettings settings;
    private final ClassLoader loader;
    private final @Nullable NodeFinder finder;
    private final ClientThreads threads = ClientThreads.own();
    private final long createdAt = threads.millis();
    private final List<Runnable> observers = new CopyOnWriteArrayList<>();
    private volatile @Nullable RemoteMpregClient remote;
    private volatile boolean joinOutwaited;
    private boolean closed;

    /** Creates the access; the loader is the context of the application's callbacks. */
    public NodeAccess(ManagerSettings settings, ClassLoader loader) {
        this.settings = settings;
        this.loader = loader;
        this.finder =
                settings.remote().isPresent()
                        ? null
                        : NodeFinder.directOrBridged(settings.application(), ClientThreads::own);
    }

    /** Returns the client for the next operation, and waits for a node if there is none. */
    MpregClient client() {
        if (finder == null) {
            RemoteMpregClient known = remote;
            return known != null ? known : connect();
        }
        MpregClient found = finder.current().orElse(null);
        return found != null ? found : await(finder);
    }

    /* A server deploys the node and its applications side by side. */
    private MpregClient await(NodeFinder local) {
        long starting =
                local.hasFound()
                        ? 0
                        : createdAt + settings.startTime().toMillis() - threads.millis();
        Duration patience = Duration.ofMillis(Math.max(settings.patience().toMillis(), starting));
        return local.await(patience).orElseThrow(() -> noNode(patience));
    }

    /** Returns whether {@link #client} returns without waiting. */
    boolean hasClient() {
        return finder == null || finder.current().isPresent();
    }

    /** Returns whether the node in this JVM has yet to join its cluster after its start. */
    public boolean isJoining() {
        return finder != null && finder.isJoining();
    }

    /**
     * Makes a change that needs the cluster's agreement. Once one has waited in vain for the node's
     * join, the next ones fail at once, so that the waits of a starting application do not add up.
     */
    <T> T agreed(Supplier<T> change) {
        if (joinOutwaited) {
            if (isJoining()) {
                throw notJoined(null);
            }
            joinOutwaited = false;
        }
        try {
            return change.get();
        } catch (MpregUnavailableException e) {
            if (!isJoining()) {
                throw e;
            }
            joinOutwaited = true;
            throw notJoined(e);
        }
    }

    private static MpregException notJoined(@Nullable MpregException cause) {
        return MpregException.of(
                ErrorCode.UNAVAILABLE,
                "the node has not joined its cluster yet, and this operation needs the other nodes; a"
                        + " server may join only after its applications have started, so call it later",
                Map.of(),
                cause);
    }

    private static MpregException noNode(Duration patience) {
        return MpregException.of(
                ErrorCode.UNAVAILABLE,
                "this JVM has had no node for "
                        + patience.toMillis()
                        + " ms (mpreg.wait); deploy mpreg.ear in this server, or give the cache manager"
                        + " the URL of a node elsewhere");
    }

    private synchronized RemoteMpregClient connect() {
        if (closed) {
            throw new IllegalStateException("the cache manager is closed");
        }
        if (remote == null) {
            // Not the edition of the process, because 0.2 would open the guarded regions of
            // sessions.
            RemoteMpregClient made =
                    MpregClients.connect(settings.remote().orElseThrow(), Codecs.plain().edition());
            made.onState(
                    state -> {
                        if (state == ConnectionState.CONNECTED) {
                            observers.forEach(Runnable::run);
                        }
                    });
            remote = made;
        }
        return remote;
    }

    /** Removes a region on all nodes, or only its entries if it is another user's. */
    public void removeRegion(String name) {
        CacheClient region = client().cache(name);
        try {
            region.removeRegion();
        } catch (MpregAccessException notTheOwner) {
            region.clear();
        }
        region.awaitPeers();
    }

    /** Runs an action whenever a node may have come; returns a handle that ends this. */
    Runnable onNode(Runnable action) {
        Runnable later = () -> offer(action);
        if (finder != null) {
            return finder.onChange(later);
        }
        observers.add(later);
        return () -> observers.remove(later);
    }

    /** Runs a task on one of the manager's threads after a delay, unless the manager closes. */
    public void after(Duration delay, Runnable task) {
        try {
            threads.after(delay, () -> offer(task));
        } catch (RejectedExecutionException managerClosed) {
            // Its caches have closed, and need the task no longer.
        }
    }

    private void offer(Runnable task) {
        try {
            execute(task);
        } catch (MpregException closedOrBusy) {
            after(RETRY, task);
        }
    }

    /** Runs a task on one of the manager's threads. */
    public void execute(Runnable task) {
        try {
            threads.callbacks().execute(() -> inContext(task));
        } catch (RejectedExecutionException e) {
            throw MpregException.of(
                    ErrorCode.LIMIT_REACHED,
                    "the cache manager is closed, or too many loads wait; load more keys with one call",
                    Map.of(),
                    e);
        }
    }

    /** Runs a task with the manager's class loader as the thread's. */
    public void inContext(Runnable task) {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(loader);
        try {
            task.run();
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        if (finder != null) {
            finder.close();
        }
        if (remote != null) {
            remote.close();
        }
        threads.close();
    }
}
