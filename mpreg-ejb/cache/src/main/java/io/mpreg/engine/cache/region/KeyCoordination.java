package io.mpreg.engine.cache.region;

import io.mpreg.api.Payload;
import io.mpreg.api.cache.RegionSpec.WithoutMajority;
import io.mpreg.engine.cache.store.RegionEntry;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The port for operations on a key that wait for other callers or nodes. The defaults are those of
 * a single node.
 *
 * <p><b>Threads.</b> Thread-safe. Called without locks.
 */
public interface KeyCoordination {
    /** Returns whether the node can have peers. */
    default boolean isClustered() {
        return false;
    }

    /** Returns whether a node that has just started may still learn of its cluster's regions. */
    default boolean isJoining() {
        return false;
    }

    /**
     * Blocks until {@link #isJoining} is false, and the node is current if a region's rule needs
     * that.
     *
     * @throws io.mpreg.api.MpregException {@code UNAVAILABLE} if it does not become current in time
     */
    default void awaitJoin(WithoutMajority rule) {}

    /** Returns whether a node that has just started may still lack entries that its cluster has. */
    default boolean isStarting() {
        return false;
    }

    /**
     * Waits for a limited time until a node that has just started has the entries of a replicated
     * region.
     *
     * @param remote whether the caller has come over a connection
     * @throws io.mpreg.api.MpregException {@code UNAVAILABLE} if a region that never evicts may
     *     still lack entries
     */
    default void awaitEntries(String region, boolean remote) {}

    /**
     * Withholds the entries if the node has just been paused, and after a short pause waits briefly
     * for the invalidations that it has missed. It reads the clock.
     */
    default void checkAwake() {}

    /** Returns whether {@link #awaitRecovery} would wait. */
    default boolean isRecovering() {
        return false;
    }

    /** Waits for a limited time until the node has the changes that it missed in a long pause. */
    default void awaitRecovery() {}

    /**
     * Starts a change, in a shared region on the latest entry of all nodes, and returns the wait
     * for its result.
     */
    default <R> Supplier<RegionWriter.Changed<R>> begin(
            Region region,
            String key,
            BiFunction<@Nullable RegionEntry, RegionWriter.NextEntry, R> change) {
        RegionWriter.Changed<R> changed = region.writer().change(key, change);
        return () -> changed;
    }

    /**
     * Queues a load behind the others of its key. Completes with their value, or empty when this
     * load is to run; it never fails.
     */
    CompletableFuture<Optional<Payload>> turn(Region region, InFlightLoad load, Duration patience);

    /** Blocks for the {@link #turn} of a load that callers on this node already share. */
    default Optional<Payload> awaitTurn(Region region, InFlightLoad load, Duration patience) {
        return Optional.empty();
    }

    /** Completes when the peers have applied this node's changes so far, or are silent. */
    default CompletableFuture<Void> delivered() {
        return CompletableFuture.completedFuture(null);
    }

    /** Blocks until {@link #delivered} completes. */
    default void awaitDelivered() {}

    /**
     * Waits briefly until the peers have the entries that they still fetch, which may exist only
     * here.
     */
    default void leave() {}

    /** Ends all waits for other nodes. */
    default void close() {}
}
