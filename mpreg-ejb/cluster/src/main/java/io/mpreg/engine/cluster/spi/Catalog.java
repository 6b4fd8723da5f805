package io.mpreg.engine.cluster.spi;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The entries of all members, by kind and key. Each member changes only its own, and they vanish
 * when it leaves the view. Values must not be modified.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads. {@link #put} and {@link #remove} call
 * no watcher and may be called under any lock.
 */
public interface Catalog {

    /** Sets an entry of this member. */
    void put(String kind, String key, byte[] value);

    /**
     * Removes an entry of this member. Others never see a removal before an earlier put of another
     * key.
     */
    void remove(String kind, String key);

    /** Returns a function that adds (true) or removes (false) an entry without a value. */
    default BiConsumer<String, Boolean> names(String kind) {
        return (name, exists) -> {
            if (exists) {
                put(kind, name, new byte[0]);
            } else {
                remove(kind, name);
            }
        };
    }

    /**
     * Returns a copy of the entries of a member, which may be this one. It waits for running
     * watchers, so the caller must hold no lock that one of them takes.
     */
    Map<String, byte[]> entries(Member owner, String kind);

    /** Reports the present entries of the other members, and then each change. */
    void watch(String kind, Watcher watcher);

    /**
     * Returns a future that completes when the watchers of all members have seen this member's
     * changes so far. It never fails: a silent member is waited for once, for a gossip interval,
     * and then not until it answers again.
     */
    CompletableFuture<Void> propagated();

    /** A listener for the entries of other members. */
    @FunctionalInterface
    interface Watcher {
        /** Handles a change without blocking; the value is null for a removal. Calls are serial. */
        void changed(Member owner, String key, byte @Nullable [] value);
    }
}
