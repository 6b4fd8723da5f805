package io.mpreg.engine.cache.region;

import io.mpreg.api.Correlation;
import io.mpreg.api.Payload;
import io.mpreg.api.cache.PutOptions;
import io.mpreg.engine.cache.spi.CacheNames;
import io.mpreg.engine.cache.spi.KeyRef;
import io.mpreg.engine.cache.spi.VariantKeys;
import io.mpreg.engine.monitor.Activity;
import io.mpreg.wire.cache.EntryOrigin;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A load, from before it reads its source until its value is stored or discarded.
 *
 * <pre>
 * state      event                        result
 * in flight  the value arrives            stored, then unregistered
 *            the key already has an entry unregistered; waiters look again
 *            write or invalidation        stale
 *            the loader fails             unregistered; waiters get the failure
 * stale      the value arrives            not stored; only current waiters get it
 * </pre>
 *
 * <p><b>Invariant.</b> After an invalidation returns, a reader finds no earlier entry or load of
 * the key. Three rules ensure this. A load is registered before it reads its source. Its entry is
 * stored before it is unregistered. An invalidation marks loads stale before it drops entries, and
 * again for each key that it drops.
 *
 * <p><b>Threads.</b> The key lock guards {@code stale}.
 */
public final class InFlightLoad {

    /** The marker result that makes waiters retry, because the key had an entry after all. */
    public static final Payload LOOK_AGAIN = Payload.json("null");

    private final KeyRef id;
    private final Set<String> tags;
    private final String origin;
    private final Set<KeyRef> inputs;
    private final @Nullable Thread owner;
    private final CompletableFuture<Payload> result = new CompletableFuture<>();
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private String generation = "";
    private boolean stale;
    private long startedMillis;
    private @Nullable Object correlation;

    /**
     * Creates a load.
     *
     * @param options supplies the tags and inputs that can invalidate the load
     * @param owner the loading thread, or null if the load is not bound to one
     */
    public InFlightLoad(KeyRef id, PutOptions options, @Nullable Thread owner) {
        this.id = id;
        this.tags = options.tags();
        this.origin = EntryOrigin.in(tags);
        this.inputs =
                CacheNames.inputs(id.region(), VariantKeys.options(id.key(), options).dependsOn());
        this.owner = owner;
    }

    public KeyRef id() {
        return id;
    }

    public Set<String> tags() {
        return tags;
    }

    /** Returns the {@link EntryOrigin} of the value that is loaded. */
    public String origin() {
        return origin;
    }

    /**
     * Returns the name under which loads queue. Different cached methods do not wait for each
     * other.
     */
    public String leaseName() {
        return id + EntryOrigin.call(origin);
    }

    public Set<KeyRef> inputs() {
        return inputs;
    }

    @Nullable Thread owner() {
        return owner;
    }

    public CompletableFuture<Payload> result() {
        return result;
    }

    /**
     * Returns an id shared by loads of a key that started with no change to the key between them.
     */
    public String generation() {
        return generation;
    }

    void generation(String id) {
        generation = id;
    }

    /** Completes when the load is stale or unregistered, possibly under the key lock. */
    public CompletableFuture<Void> ended() {
        return ended;
    }

    boolean stale() {
        return stale;
    }

    void markStale() {
        stale = true;
        ended.complete(null);
    }

    /** Notes the start and the calling thread's correlation, before the load is registered. */
    void begin(long millis) {
        startedMillis = millis;
        correlation = Correlation.capture();
    }

    Activity activity() {
        return new Activity(
                id, correlation == null ? id : correlation, "load", id.region(), startedMillis, "");
    }
}
