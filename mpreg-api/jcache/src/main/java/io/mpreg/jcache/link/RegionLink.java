package io.mpreg.jcache.link;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregTimeoutException;
import io.mpreg.api.MpregUnavailableException;
import io.mpreg.api.cache.CacheClient;
import io.mpreg.api.cache.RegionSpec;
import io.mpreg.jcache.settings.ManagerSettings;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The region of a cache on the current node. Before its first operation on each node it declares
 * the region and lets the listeners subscribe.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class RegionLink implements AutoCloseable {
    private final NodeAccess node;
    private final String name;
    private final RegionSpec spec;
    private final Warnings failures;
    private volatile Consumer<MpregClient> subscriber = client -> {};
    private volatile @Nullable Attached attached;
    private @Nullable Runnable stopWatching;
    private boolean closed;

    private record Attached(MpregClient client, CacheClient region) {}

    /** Creates the link of a cache; it needs no node yet. */
    public RegionLink(NodeAccess node, String cache, ManagerSettings settings) {
        this.node = node;
        this.name = settings.regionOf(cache);
        this.spec = settings.specOf(cache);
        this.failures =
                new Warnings(
                        ErrorCode.UNAVAILABLE,
                        cache,
                        "its listeners get no events until it reaches its region");
    }

    /** Returns the region's name. */
    public String name() {
        return name;
    }

    /** Returns the settings that the cache declares. */
    public RegionSpec spec() {
        return spec;
    }

    /** Makes a change that needs the other nodes, unless the region can do without them. */
    public <T> T agreed(Supplier<T> change) {
        return spec.mode() == RegionSpec.Mode.LOCAL
                        || spec.withoutMajority() == RegionSpec.WithoutMajority.SERVE
                ? change.get()
                : node.agreed(change);
    }

    /** Gives the subscriber the client again, because a subscription has ended. */
    public void resubscribe() {
        attached = null;
        node.after(Duration.ZERO, this::attachInBackground);
    }

    /** Returns the manager's access to the node. */
    public NodeAccess node() {
        return node;
    }

    /** Returns the region for the next operation, and waits for a node if there is none. */
    @SuppressWarnings("ReferenceEquality") // the same instance
    public CacheClient region() {
        MpregClient client = node.client();
        Attached known = attached;
        return known != null && known.client == client ? known.region : attach(client);
    }

    /** Returns the region if the cache has used it and a node is there. */
    public Optional<CacheClient> regionInUse() {
        return attached != null && node.hasClient() ? Optional.of(region()) : Optional.empty();
    }

    /* Without a lock, so that the waits of several callers for an absent node do not add up. */
    private CacheClient attach(MpregClient client) {
        CacheClient region = client.cache(name);
        region.declare(spec);
        subscriber.accept(client);
        attached = new Attached(client, region);
        return region;
    }

    /**
     * Gives a subscriber the client of each node: now if there is one, and of later ones without
     * waiting for an operation.
     *
     * @throws MpregException if the node refuses
     */
    public void subscribe(Consumer<MpregClient> next) {
        subscriber = next;
        synchronized (this) {
            if (stopWatching == null && !closed) {
                stopWatching = node.onNode(this::attachInBackground);
            }
        }
        attached = null;
        try {
            attachIfPresent();
        } catch (MpregUnavailableException | MpregTimeoutException absent) {
            failures.add(absent.toString());
        }
    }

    private void attachInBackground() {
        try {
            attachIfPresent();
        } catch (MpregException e) {
            failures.add(e.toString());
        } catch (IllegalStateException managerClosed) {
            // Its listeners have closed too.
        }
    }

    private void attachIfPresent() {
        if (node.hasClient()) {
            region();
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        if (stopWatching != null) {
            stopWatching.run();
            stopWatching = null;
        }
    }
}
