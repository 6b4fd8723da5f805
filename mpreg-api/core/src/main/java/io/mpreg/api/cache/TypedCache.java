package io.mpreg.api.cache;

import io.mpreg.api.Value;
import io.mpreg.wire.cache.EntryOrigin;
import io.mpreg.wire.cache.UnreadableEntries;
import java.lang.reflect.Type;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** A view of a region that converts keys and values. */
final class TypedCache<K, V> implements MpregCache<K, V> {

    private static final System.Logger LOG = System.getLogger(MpregCache.class.getName());

    private final CacheClient region;
    private final Type type;
    private final String origin;
    private final UnreadableEntries unreadable = new UnreadableEntries(LOG);

    TypedCache(CacheClient region, Type type) {
        this.region = region;
        this.type = type;
        this.origin = EntryOrigin.of(type);
    }

    @Override
    public CacheClient region() {
        return region;
    }

    private static String text(Object key) {
        return key instanceof String text ? text : CacheKey.of(key);
    }

    /** Decodes a value; returns null if that fails. */
    private @Nullable V converted(String key, Value value) {
        try {
            return value.as(type);
        } catch (RuntimeException e) {
            unreadable.report(region.region(), key, e);
            return null;
        }
    }

    @Override
    public Optional<V> get(K key) {
        String text = text(key);
        Optional<Value> found = region.getFitting(text, origin);
        return found.map(value -> converted(text, value));
    }

    @Override
    public Map<K, V> getAll(Collection<? extends K> keys) {
        Map<K, V> found = new LinkedHashMap<>();
        List<String> texts = keys.stream().map(TypedCache::text).toList();
        Map<String, Value> values = region.getAllFitting(texts, origin);
        for (K key : keys) {
            String text = text(key);
            Optional.ofNullable(values.get(text))
                    .map(value -> converted(text, value))
                    .ifPresent(value -> found.put(key, value));
        }
        return found;
    }

    @Override
    public @Nullable V getOrLoad(K key, Loader<? super K, ? extends V> loader, PutOptions options) {
        String text = text(key);
        PutOptions marked = EntryOrigin.mark(options, origin);
        CacheLoader<Object> loading = name -> loader.load(key);
        Object found = lookUp(text, loading, marked);
        try {
            return decoded(found);
        } catch (RuntimeException e) {
            unreadable.report(region.region(), text, e);
            region.remove(text);
            return decoded(lookUp(text, loading, marked));
        }
    }

    /**
     * Requests a {@link Value} so that the type may be generic. The caller that loads gets the
     * loaded object unconverted.
     */
    @SuppressWarnings({"unchecked", "rawtypes"}) // the region does not cast the loaded value
    private @Nullable Object lookUp(String key, CacheLoader<Object> loader, PutOptions options) {
        return region.<Object>getOrLoad(key, (Class) Value.class, loader, options);
    }

    @SuppressWarnings("unchecked") // loaded or decoded as the type that V stands for
    private @Nullable V decoded(@Nullable Object found) {
        return found instanceof Value value && type != Value.class ? value.as(type) : (V) found;
    }

    @Override
    @SuppressWarnings({"unchecked", "rawtypes"}) // the loaded values are not returned
    public CompletionStage<WarmUp> warm(
            Collection<? extends K> keys,
            Loader<? super K, ? extends V> loader,
            WarmOptions options) {
        Map<String, K> byText = new LinkedHashMap<>();
        keys.forEach(key -> byText.put(text(key), key));
        CacheLoader<Object> loading = text -> loader.load(Objects.requireNonNull(byText.get(text)));
        return region.<Object>warm(
                byText.keySet(),
                (Class) Value.class,
                loading,
                options.put(EntryOrigin.mark(options.put(), origin)));
    }

    @Override
    public boolean containsKey(K key) {
        return region.containsFitting(text(key), origin);
    }

    @Override
    public PutReceipt put(K key, @Nullable V value, PutOptions options) {
        // The callers that a conditional put refuses must be able to read its value.
        return region.put(
                text(key), value, options.ifAbsent() ? options : EntryOrigin.mark(options, origin));
    }

    @Override
    public void putAll(Map<? extends K, ? extends V> entries) {
        Map<String, V> values = new LinkedHashMap<>();
        entries.forEach((key, value) -> values.put(text(key), value));
        region.putAll(values, EntryOrigin.mark(PutOptions.NONE, origin));
    }

    @Override
    public boolean putIfAbsent(K key, @Nullable V value) {
        return put(key, value, PutOptions.NONE.ifAbsent(true)).stored();
    }

    @Override
    public boolean remove(K key) {
        return region.remove(text(key));
    }

    @Override
    public int invalidate(K key) {
        return region.invalidate(text(key));
    }

    @Override
    public int invalidatePattern(String pattern) {
        return region.invalidatePattern(pattern);
    }

    @Override
    public int invalidateTag(String tag) {
        return region.invalidateTag(tag);
    }

    @Override
    public long clear() {
        return region.clear();
    }

    @Override
    public CacheStats stats() {
        return region.stats();
    }
}
