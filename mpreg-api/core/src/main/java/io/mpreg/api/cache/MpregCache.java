package io.mpreg.api.cache;

import java.lang.reflect.Type;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * A cache region with typed keys and values.
 *
 * <pre>{@code
 * @Inject @Region("prices") MpregCache<String, Price> prices;
 *
 * Price price = prices.getOrLoad("apple", this::calculate);
 * }</pre>
 *
 * <p>A {@code String} key is used unchanged; {@link CacheKey} converts other keys.
 *
 * <p>An entry is a miss if it cannot be decoded, or if it was written as another version of {@code
 * V}: a type of the same name in which a field, at any depth, was added, removed, renamed or
 * retyped. A load replaces it. Values that were written as a type of another name, as a map, by
 * REST, by {@link #putIfAbsent} or by an atomic operation are converted as far as they fit. {@link
 * CacheClient#get(String, Class)} reads every version.
 *
 * <p>See {@link CacheClient} for threads, transactions and failures.
 *
 * @param <K> the key type: a JDK value or a record of JDK values
 * @param <V> the value type
 * @since 0.1
 */
public interface MpregCache<K, V> {

    /** Computes the value of a key. */
    @FunctionalInterface
    interface Loader<K, V> {

        /** Computes the value, which may be null. */
        @Nullable V load(K key) throws Exception;
    }

    /** Returns a typed view of a region. */
    static <K, V> MpregCache<K, V> of(CacheClient region, Class<V> type) {
        return of(region, (Type) type);
    }

    /**
     * Returns a typed view of a region.
     *
     * @param type the value type, which may be generic
     */
    static <K, V> MpregCache<K, V> of(CacheClient region, Type type) {
        return new TypedCache<>(region, type);
    }

    /** Returns the untyped client, which has the remaining operations. */
    CacheClient region();

    /** Returns the value of a key; empty if there is no entry or its value is null. */
    Optional<V> get(K key);

    /** Returns the non-null values of the given keys. */
    Map<K, V> getAll(Collection<? extends K> keys);

    /** Returns the value of a key, loading and storing it on a miss. */
    default @Nullable V getOrLoad(K key, Loader<? super K, ? extends V> loader) {
        return getOrLoad(key, loader, PutOptions.NONE);
    }

    /**
     * Returns the value of a key, loading and storing it on a miss; see {@link
     * CacheClient#getOrLoad}.
     */
    @Nullable V getOrLoad(K key, Loader<? super K, ? extends V> loader, PutOptions options);

    /**
     * Loads the missing keys in parallel; see {@link CacheClient#warm}. The result lists keys in
     * their string form.
     *
     * <pre>{@code
     * void atStart(@Observes @Initialized(ApplicationScoped.class) Object event) {
     *     prices.warm(List.of("apple", "pear"), this::calculate, WarmOptions.DEFAULT);
     * }
     * }</pre>
     */
    CompletionStage<WarmUp> warm(
            Collection<? extends K> keys,
            Loader<? super K, ? extends V> loader,
            WarmOptions options);

    /** Returns whether the key has an entry, even one with a null value. */
    boolean containsKey(K key);

    /** Writes an entry. */
    default PutReceipt put(K key, @Nullable V value) {
        return put(key, value, PutOptions.NONE);
    }

    /** Writes an entry. */
    PutReceipt put(K key, @Nullable V value, PutOptions options);

    /** Writes entries, one after the other. */
    void putAll(Map<? extends K, ? extends V> entries);

    /**
     * Writes an entry if there is none. An entry of another version of the value type stays.
     *
     * @return whether it was written
     */
    boolean putIfAbsent(K key, @Nullable V value);

    /**
     * Removes an entry and its dependents.
     *
     * @return whether the key had an entry
     */
    boolean remove(K key);

    /** Invalidates an entry and its dependents; returns the number of entries dropped. */
    int invalidate(K key);

    /** Invalidates the entries whose keys match a pattern; returns the number dropped. */
    int invalidatePattern(String pattern);

    /** Invalidates the entries with a tag; returns the number dropped. */
    int invalidateTag(String tag);

    /** Removes all entries and returns their number. */
    long clear();

    /** Returns the region's statistics. */
    CacheStats stats();
}
