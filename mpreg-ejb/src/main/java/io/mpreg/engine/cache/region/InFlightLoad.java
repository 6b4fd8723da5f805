package io.mpreg.engine.cache.region;

import io.mpreg.api.Payload;
import io.mpreg.api.cache.PutOptions;
import io.mpreg.engine.cache.spi.CacheNames;
import io.mpreg.engine.cache.spi.KeyRef;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A load under way, from before it reads anything until its value is kept or not.
 *
 * <pre>
 * state    event                                        next
 * under way  the value has come                         kept: filed as an entry, then landed
 *            the key turns out to have an entry         landed; those who wait look again
 *            the key was written or invalidated         spoiled
 *            loading failed                             landed; those who wait get the failure
 * spoiled    the value has come                         not kept; only those who wait already get it
 * </pre>
 *
 * <p><b>Invariant.</b> Who asks for a key after an invalidation of it has returned finds neither an
 * entry nor a load from before the invalidation. It holds because a load is under way before it
 * reads anything, because its value is an entry before the load has landed, and because an
 * invalidation spoils loads before it takes entries out, and with each entry whatever is under way
 * for its key.
 *
 * <p><b>Threads.</b> {@code spoiled} is read and written under the stripe of the key.
 */
public final class InFlightLoad {

    /** The result of a load that was none: the key has an entry, or had one a moment ago. */
    public static final Payload LOOK_AGAIN = Payload.json("null");

    private final KeyRef id;
    private final Set<String> tags;
    private final Set<KeyRef> inputs;
    private final @Nullable Thread owner;
    private final CompletableFuture<Payload> result = new CompletableFuture<>();
    private String generation = "";
    private boolean stale;

    /**
     * @param options name the words and keys by which the value can be invalidated
     * @param owner the thread that loads; null if that is not one thread
     */
    public InFlightLoad(KeyRef id, PutOptions options, @Nullable Thread owner) {
        this.id = id;
        this.tags = options.tags();
        this.inputs = CacheNames.inputs(id.region(), options.dependsOn());
        this.owner = owner;
    }

    public KeyRef id() {
        return id;
    }

    Set<String> tags() {
        return tags;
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

    /** The same for loads of a key between whose beginnings nothing has happened to it. */
    public String generation() {
        return generation;
    }

    void generation(String id) {
        generation = id;
    }

    boolean stale() {
        return stale;
    }

    void markStale() {
        stale = true;
    }
}
