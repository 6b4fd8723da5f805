package io.mpreg.api.cache;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Value;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A client of one cache region. The region lives in memory; in a cluster every node has it, and its
 * {@link RegionSpec.Mode} says which entries they share.
 *
 * <pre>{@code
 * CacheClient airports = mpreg.cache("airports");
 * Airport nearest = airports.getOrLoad(cell, Airport.class, this::search,
 *         PutOptions.NONE.tags("faa"));
 * airports.invalidateTag("faa");
 * }</pre>
 *
 * <p>Keys are strings of 1 to 512 characters. Dots separate the segments that patterns match.
 * Values may be null: a cached null is an entry whose value is JSON null.
 *
 * <p>The first write creates the region with default settings, unless {@link #configure} was called
 * before. Reading a region that does not exist finds nothing.
 *
 * <p><b>Threads.</b> Thread-safe. Each operation on one key is atomic; atomic operations, changes
 * of data structures and puts with {@code ifAbsent} are so across a cluster, unless the region is
 * {@code LOCAL}. After an invalidation returns, no caller on this node reads a dropped entry; other
 * nodes follow within milliseconds. The result of a load that began earlier reaches only the
 * callers that were already waiting for it.
 *
 * <p><b>Transactions.</b> A write or removal is visible at once. An injected client stores a value
 * that is loaded within a transaction with its commit. With {@link
 * io.mpreg.api.jta.TransactionMode#JOIN}, a rollback invalidates the entries that were put, and an
 * invalidation by an injected client returns 0 and takes effect with the commit.
 *
 * <p><b>Failure.</b> {@link io.mpreg.api.ErrorCode#BAD_REQUEST} for an invalid key, pattern,
 * operation or argument; {@link io.mpreg.api.ErrorCode#LIMIT_REACHED} for too many regions or a
 * value larger than its whole region; {@link io.mpreg.api.ErrorCode#UNAVAILABLE} for an atomic
 * operation on a node that reaches no majority of its cluster.
 *
 * @since 0.1
 */
public interface CacheClient {

    /** Returns the region's name. */
    String region();

    /**
     * Creates the region with these settings. If it exists with other settings, a warning in the
     * log names them. Settings left as in {@link RegionSpec#defaults} match any value.
     *
     * @return false if the region already exists, in which case nothing changes
     */
    boolean configure(RegionSpec spec);

    /**
     * Works like {@link #configure}, and keeps the settings in force. An injected or remote client
     * repeats them to a node that has restarted, before its other requests. After {@link
     * #removeRegion}, the node's next write creates the region with the settings that were declared
     * last, if their caller may remove the region.
     */
    default void declare(RegionSpec spec) {
        configure(spec);
    }

    /** Returns the value of a key, or empty if it has no entry. */
    Optional<Value> get(String key);

    /** Returns the value of a key as a type, or empty if there is no entry or its value is null. */
    <T> Optional<T> get(String key, Class<T> type);

    /** Returns the entry of a key with its metadata. The call does not count as a read. */
    Optional<CacheEntry> entry(String key);

    /**
     * Returns the value of a key, loading and storing it on a miss. If several callers miss at
     * once, on any nodes that share the region, one loads on its own thread and all get its value.
     * Nothing is stored if the load fails, or if the key is written or invalidated meanwhile. An
     * entry that was written as {@linkplain MpregCache another version} of the type is a miss.
     *
     * @throws io.mpreg.api.MpregException {@link io.mpreg.api.ErrorCode#EXECUTION_FAILED} with the
     *     loader's exception as its cause, or if the load would wait for itself; {@link
     *     io.mpreg.api.ErrorCode#TIMED_OUT} if another caller's load takes too long
     */
    <T> @Nullable T getOrLoad(String key, Class<T> type, CacheLoader<T> loader, PutOptions options);

    /**
     * Returns the value of a key or, on a miss, a reservation for a value that the caller computes
     * later or on another thread. That value is not stored if the key is written, removed or
     * invalidated meanwhile.
     *
     * <pre>{@code
     * CacheLookup found = prices.getOrReserve("apple", PutOptions.NONE);
     * found.reservation().ifPresent(place ->
     *         market.ask("apple").whenComplete((price, failure) -> {
     *             try (place) {
     *                 if (failure == null) {
     *                     place.keep(price);
     *                 }
     *             }
     *         }));
     * }</pre>
     *
     * <p>Several callers may reserve the same key; the first value is stored. A connection holds at
     * most 1024 reservations, each for at most ten minutes. The oldest ones end first, and their
     * values are not stored.
     *
     * <p>If the node does not support reservations, or the client is not one of MPREG's, the value
     * is stored whenever the key has no entry.
     *
     * @param options the options of the entry; its tags and dependencies apply from this call on
     */
    default CacheLookup getOrReserve(String key, PutOptions options) {
        Optional<Value> value = get(key);
        return new CacheLookup(
                value,
                value.isPresent()
                        ? Optional.empty()
                        : Optional.of(
                                new UnguardedReservation(this, key, options, new AtomicBoolean())));
    }

    /**
     * Works like {@link #get(String)}, but an entry that was written as another version of the
     * reader's type is a miss. Applications use it through {@link MpregCache}; a client that wraps
     * another one passes it on.
     *
     * @param origin MPREG's opaque description of the reader's type; empty to accept every entry
     * @since 0.3
     */
    default Optional<Value> getFitting(String key, String origin) {
        return get(key);
    }

    /**
     * Works like {@link #getAll}, with the misses of {@link #getFitting}.
     *
     * @since 0.3
     */
    default Map<String, Value> getAllFitting(Collection<String> keys, String origin) {
        Map<String, Value> found = new LinkedHashMap<>();
        keys.forEach(key -> getFitting(key, origin).ifPresent(value -> found.put(key, value)));
        return found;
    }

    /**
     * Works like {@link #contains}, with the misses of {@link #getFitting}.
     *
     * @since 0.3
     */
    default boolean containsFitting(String key, String origin) {
        return contains(key);
    }

    /** Returns whether there is an entry; not counted as a read. */
    boolean contains(String key);

    /** Writes an entry. */
    default PutReceipt put(String key, @Nullable Object value) {
        return put(key, value, PutOptions.NONE);
    }

    /** Writes an entry. */
    PutReceipt put(String key, @Nullable Object value, PutOptions options);

    /**
     * Removes an entry and its dependents.
     *
     * @return whether the key had an entry
     */
    boolean remove(String key);

    /** Invalidates an entry and its dependents; returns the number of entries dropped. */
    int invalidate(String key);

    /**
     * Invalidates the entries whose keys match a pattern, and their dependents; returns the number
     * of entries dropped. {@code *} matches one segment and {@code #} any number. Segments may be
     * empty and may hold any character but a dot: {@code customers.*.orders} matches {@code
     * customers.Ann Lee.orders}.
     */
    int invalidatePattern(String pattern);

    /** Invalidates the entries with a tag and their dependents; returns the number dropped. */
    int invalidateTag(String tag);

    /** Invalidates the direct and indirect dependents of a key. The key's own entry stays. */
    int invalidateDependency(String key);

    /**
     * Changes an entry atomically, keeping its time to live, tags and dependencies. JSON is
     * compared by value: 1 equals 1.0, and field order does not matter.
     *
     * <p>Unless the region is {@code LOCAL}, the change is linearizable across the cluster. It
     * fails with {@code UNAVAILABLE}, without effect, on a node that reaches no majority (see
     * {@link RegionSpec.WithoutMajority}), and with {@code TIMED_OUT} if its effect is unknown.
     *
     * @param expected the expected value, for operations that compare
     * @param value the value to write or add
     */
    AtomicResult atomic(
            String key,
            AtomicOperation operation,
            @Nullable Object expected,
            @Nullable Object value);

    /**
     * Works like {@link #atomic(String, AtomicOperation, Object, Object)}, and gives an entry that
     * it creates a lifetime. An existing entry keeps its own.
     *
     * <pre>{@code
     * long calls = limits.atomic(user, INCREMENT, null, 1, Duration.ofMinutes(1))
     *         .newValue().as(Long.class);
     * }</pre>
     *
     * @param timeToLive the lifetime, instead of the region's; 0 for no limit
     */
    default AtomicResult atomic(
            String key,
            AtomicOperation operation,
            @Nullable Object expected,
            @Nullable Object value,
            Duration timeToLive) {
        throw noLifetime();
    }

    /**
     * Adds to a whole number with {@link #atomic}, and returns the sum. A missing entry counts as
     * 0. The entry can be evicted like any other; a client's {@code counters()} are durable.
     *
     * @throws io.mpreg.api.MpregException {@link ErrorCode#BAD_REQUEST} if the entry is not a
     *     number, or the sum is out of range
     * @since 0.3
     */
    default long increment(String key, long amount) {
        AtomicResult result = atomic(key, AtomicOperation.INCREMENT, null, amount);
        if (!result.success()) {
            throw MpregException.of(
                    ErrorCode.BAD_REQUEST,
                    "key '"
                            + key
                            + "' of region '"
                            + region()
                            + "' cannot be incremented: "
                            + result.reason()
                            + "; remove the entry or use another key");
        }
        return Objects.requireNonNull(result.newValue().as(Long.class));
    }

    /**
     * Works like {@link #atomic}, but does not send the old and new values back over a connection.
     *
     * @return whether the entry was written
     */
    default boolean change(
            String key,
            AtomicOperation operation,
            @Nullable Object expected,
            @Nullable Object value) {
        return atomic(key, operation, expected, value).success();
    }

    /**
     * Changes or removes an entry if a condition holds. Values are compared byte by byte, and need
     * not be JSON.
     *
     * <pre>{@code
     * Optional<Value> taken = tickets.apply("17", EntryChange.remove()).found();
     * }</pre>
     *
     * <p>It is linearizable with itself and with {@link #atomic}, and fails in the same ways.
     */
    default ChangeResult apply(String key, EntryChange change) {
        throw MpregException.of(
                ErrorCode.BAD_REQUEST,
                "this cache cannot change the entries of region '" + region() + "' conditionally");
    }

    /**
     * Makes several changes like {@link #apply}, which share their round trips. Each is atomic, and
     * succeeds or fails by itself.
     *
     * @param failures gets the key and the exception of each change that fails, on the calling
     *     thread
     * @return the results of the others by key, in the given order
     * @since 0.4
     */
    default Map<String, ChangeResult> applyAll(
            Map<String, EntryChange> changes, BiConsumer<String, MpregException> failures) {
        Map<String, ChangeResult> results = new LinkedHashMap<>();
        changes.forEach(
                (key, change) -> {
                    try {
                        results.put(key, apply(key, change));
                    } catch (MpregException e) {
                        failures.accept(key, e);
                    }
                });
        return results;
    }

    /**
     * Gives an entry a new lifetime from now on, without writing its value or waiting for other
     * nodes. Those that share the entry follow.
     *
     * <p>The entry lives up to 1/64 longer than asked for. Calls within that margin change nothing,
     * so every read may make one. A new lifetime starts the entry's count of hits again.
     *
     * @param timeToLive the lifetime; 0 for no limit
     * @return whether the key has an entry on this node
     */
    default boolean touch(String key, Duration timeToLive) {
        throw MpregException.of(
                ErrorCode.BAD_REQUEST,
                "this cache cannot change the lifetime of an entry of region '" + region() + "'");
    }

    /**
     * Waits until the other nodes have this node's changes so far; for a silent node once, for 250
     * ms. Over a connection it does nothing, because each reply has waited.
     */
    default void awaitPeers() {}

    /**
     * Applies an operation to a data structure; a missing entry counts as empty. Structures are
     * plain JSON: SET, LIST, QUEUE and STACK are arrays, MAP is an object, COUNTER is a number, and
     * SORTED_SET is an array of {@code {"member", "score"}}.
     *
     * @param operation one of the {@link StructureType}'s operations, such as {@code add}
     * @param arguments the named arguments, such as {@code value}, {@code index} or {@code field}
     */
    StructureResult structure(
            String key, StructureType type, String operation, Map<String, ?> arguments);

    /**
     * Works like {@link #structure(String, StructureType, String, Map)}, and gives an entry that it
     * creates a lifetime. An existing entry keeps its own.
     *
     * @param timeToLive the lifetime, instead of the region's; 0 for no limit
     */
    default StructureResult structure(
            String key,
            StructureType type,
            String operation,
            Map<String, ?> arguments,
            Duration timeToLive) {
        throw noLifetime();
    }

    private MpregException noLifetime() {
        return MpregException.of(
                ErrorCode.BAD_REQUEST,
                "this cache cannot give the entry of an atomic operation a lifetime; set that of region '"
                        + region()
                        + "'");
    }

    /**
     * Returns a page of keys in sorted order. A key that exists throughout the scan appears exactly
     * once.
     *
     * @param pattern as for {@link #invalidatePattern}; {@code #} matches all keys
     * @param limit the page size, at least 1
     * @param cursor the cursor of the previous page; empty for the first page
     */
    ScanPage scan(String pattern, int limit, Optional<String> cursor);

    /** Returns the values of the keys that have an entry, in the given order. */
    default Map<String, Value> getAll(Collection<String> keys) {
        Map<String, Value> found = new LinkedHashMap<>();
        keys.forEach(key -> get(key).ifPresent(value -> found.put(key, value)));
        return found;
    }

    /**
     * Returns the values of the keys in the given order, loading missing ones one at a time with
     * {@link #getOrLoad}.
     */
    default <T> Map<String, @Nullable T> getOrLoadAll(
            Collection<String> keys, Class<T> type, CacheLoader<T> loader, PutOptions options) {
        Map<String, @Nullable T> all = new LinkedHashMap<>();
        keys.forEach(key -> all.put(key, getOrLoad(key, type, loader, options)));
        return all;
    }

    /**
     * Loads the missing keys in parallel, each as by {@link #getOrLoad}. A key that fails is listed
     * in the result and does not stop the others. The stage completes when all keys are done.
     *
     * <pre>{@code
     * airports.warm(busiest, Airport.class, this::search,
     *                 WarmOptions.DEFAULT.parallelism(8).onProgress(state -> log(state.done())))
     *         .thenAccept(end -> log(end.loaded() + " loaded, " + end.failures()));
     * }</pre>
     *
     * <p>The stage fails with an {@link io.mpreg.api.MpregException} if the cache itself fails, or
     * with {@code UNAVAILABLE} if the executor accepts no task. Do not wait for it on one of the
     * client's callback threads.
     *
     * @param keys the keys in the order their loads start; duplicates are ignored
     */
    default <T> CompletionStage<WarmUp> warm(
            Collection<String> keys, Class<T> type, CacheLoader<T> loader, WarmOptions options) {
        return new Warming<>(this, keys, type, loader, options).start();
    }

    /**
     * Fetches the entries of a {@link RegionSpec.Mode#REPLICATED} region from a peer. A node does
     * this by itself when it joins; without peers nothing is fetched.
     *
     * <p>The stage fails with {@link io.mpreg.api.ErrorCode#BAD_REQUEST} if the region does not
     * exist or has another mode.
     */
    CompletionStage<PeerWarmUp> warmFromPeers();

    /**
     * Compares this region with its copies on the node's peers. Without peers the result counts the
     * node's own entries and always {@linkplain CacheCheck#agrees agrees}.
     *
     * @param repair whether to repair differences; has no effect without peers
     */
    CompletionStage<CacheCheck> check(boolean repair);

    /** Writes entries with one request, but not atomically; returns the number stored. */
    default int putAll(Map<String, ?> values, PutOptions options) {
        int stored = 0;
        for (Map.Entry<String, ?> entry : values.entrySet()) {
            stored += put(entry.getKey(), entry.getValue(), options).stored() ? 1 : 0;
        }
        return stored;
    }

    /** Removes entries and their dependents; returns the number of given keys that had an entry. */
    default int removeAll(Collection<String> keys) {
        int removed = 0;
        for (String key : keys) {
            removed += remove(key) ? 1 : 0;
        }
        return removed;
    }

    /** Removes all entries and their dependents; returns the number removed from this region. */
    long clear();

    /**
     * Removes the region with its settings, its entries and their dependents. The next write
     * creates it again with default settings, unless it is {@linkplain #declare declared} or {@link
     * #configure} is called first.
     *
     * @return whether the region existed
     */
    default boolean removeRegion() {
        throw MpregException.of(
                ErrorCode.BAD_REQUEST, "this cache cannot remove region '" + region() + "'");
    }

    /** Returns the region's statistics. */
    CacheStats stats();
}
