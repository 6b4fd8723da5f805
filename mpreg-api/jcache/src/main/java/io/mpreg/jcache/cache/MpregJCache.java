package io.mpreg.jcache.cache;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregUnavailableException;
import io.mpreg.api.spi.CleanCall;
import io.mpreg.api.spi.SessionPuts;
import io.mpreg.jcache.codec.EntryCodec;
import io.mpreg.jcache.entry.BulkOperations;
import io.mpreg.jcache.entry.Draft;
import io.mpreg.jcache.entry.EntryIterator;
import io.mpreg.jcache.entry.EntryUpdates;
import io.mpreg.jcache.event.CacheListeners;
import io.mpreg.jcache.link.CacheErrors;
import io.mpreg.jcache.link.RegionLink;
import io.mpreg.jcache.link.Warnings;
import io.mpreg.jcache.management.CacheCounters;
import io.mpreg.jcache.management.MpregStatisticsMXBean;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import javax.cache.Cache;
import javax.cache.CacheException;
import javax.cache.CacheManager;
import javax.cache.configuration.CacheEntryListenerConfiguration;
import javax.cache.configuration.CompleteConfiguration;
import javax.cache.configuration.Configuration;
import javax.cache.integration.CacheLoaderException;
import javax.cache.integration.CompletionListener;
import javax.cache.processor.EntryProcessor;
import javax.cache.processor.EntryProcessorException;
import javax.cache.processor.EntryProcessorResult;
import org.jspecify.annotations.Nullable;

/**
 * A cache whose entries are those of a region.
 *
 * <pre>{@code
 * String region = cache.unwrap(MpregJCache.class).region();
 * }</pre>
 *
 * <p><b>Threads.</b> Thread-safe. Each change of a key is atomic across the cluster, and has
 * reached the other nodes when it returns. An entry processor runs on the caller's thread, and
 * again if another node has changed the entry meanwhile.
 *
 * <p><b>Transactions.</b> A change takes effect at once.
 *
 * <p><b>Failure.</b> The message of a {@link CacheException} begins with MPREG's code, and its
 * cause is an {@link MpregException}.
 *
 * @param <K> the keys
 * @param <V> the values
 * @since 0.3
 */
public final class MpregJCache<K, V> implements Cache<K, V> {
    private static final String LIBERTY_SESSIONS = "com.ibm.ws.session.";

    private final Consumer<Map<String, byte[]>> changedAttributes = this::putChanged;
    private final CacheOwner owner;
    private final String name;
    private final RegionLink link;
    private final EntryCodec<K, V> codec;
    private final CacheCounters counters;
    private final EntryUpdates<K, V> updates;
    private final BulkOperations<K, V> bulk;
    private final CacheLifecycle<K, V> lifecycle;
    private final Warnings failedLoads;

    /** Creates a cache for its manager, which then starts it. Neither needs a node. */
    public MpregJCache(CacheOwner owner, String name, CompleteConfiguration<K, V> configuration) {
        this.owner = owner;
        this.name = name;
        Warnings unreadable =
                new Warnings(
                        ErrorCode.CONVERSION, name, "an entry cannot be read and counts as absent");
        failedLoads = new Warnings(ErrorCode.EXECUTION_FAILED, name, "loadAll has failed");
        link = new RegionLink(owner.node(), name, owner.settings());
        codec =
                new EntryCodec<>(
                        owner.conversion(),
                        configuration.getKeyType(),
                        configuration.getValueType(),
                        unreadable::add);
        counters = new CacheCounters(link, unreadable);
        CacheListeners<K, V> listeners = new CacheListeners<>(this, name, link, codec);
        updates =
                new EntryUpdates<>(
                        name,
                        configuration,
                        link,
                        codec,
                        listeners,
                        counters,
                        owner.settings().plainWrites());
        bulk = new BulkOperations<>(updates);
        lifecycle =
                new CacheLifecycle<>(
                        owner.manager().getURI(), name, configuration, listeners, counters);
    }

    /** Registers the configured listeners and MBeans; for the manager. */
    public void start() {
        run(lifecycle::start);
    }

    /** Returns the name of the cache's region. */
    public String region() {
        return link.name();
    }

    /** Returns the statistics of this object, as its MBean has them. */
    public MpregStatisticsMXBean statistics() {
        return counters;
    }

    /** Turns the statistics and their MBean on or off. */
    public void enableStatistics(boolean on) {
        lifecycle.enableStatistics(on);
    }

    /** Turns the MBean of the configuration on or off. */
    public void enableManagement(boolean on) {
        lifecycle.enableManagement(on);
    }

    private void checkOpen() {
        if (lifecycle.isClosed()) {
            throw new IllegalStateException("the cache '" + name + "' is closed");
        }
    }

    private <T extends @Nullable Object> T call(Supplier<T> operation) {
        checkOpen();
        return CacheErrors.<T>call(operation);
    }

    private void run(Runnable operation) {
        checkOpen();
        CacheErrors.run(operation);
    }

    @Override
    public @Nullable V get(K key) {
        checkOpen();
        try {
            return updates.get(key);
        } catch (MpregException e) {
            throw CacheErrors.of(e);
        }
    }

    @Override
    public Map<K, V> getAll(Set<? extends K> keys) {
        return call(() -> bulk.getAll(keys));
    }

    @Override
    public boolean containsKey(K key) {
        return call(() -> updates.contains(key));
    }

    @Override
    public void loadAll(
            Set<? extends K> keys,
            boolean replaceExistingValues,
            @Nullable CompletionListener completion) {
        Collection<K> checked = call(() -> bulk.named(keys).values());
        run(
                () ->
                        owner.node()
                                .execute(
                                        () ->
                                                CleanCall.run(
                                                        () ->
                                                                load(
                                                                        checked,
                                                                        replaceExistingValues,
                                                                        completion))));
    }

    private void load(
            Collection<K> keys, boolean replaces, @Nullable CompletionListener completion) {
        try {
            run(() -> bulk.loadAll(keys, replaces));
        } catch (RuntimeException | Error e) {
            if (completion == null) {
                failedLoads.add(e.toString());
            } else {
                completion.onException(
                        e instanceof Exception plain ? plain : new CacheLoaderException(e));
            }
            return;
        }
        if (completion != null) {
            completion.onCompletion();
        }
    }

    @Override
    public void put(K key, V value) {
        SessionPuts session = sessionPuts();
        if (session != null && key instanceof String attribute && value instanceof byte[] bytes) {
            checkOpen();
            session.put(attribute, bytes, changedAttributes);
        } else {
            run(() -> updates.put(key, codec.checked(value)));
        }
    }

    @Override
    public @Nullable V getAndPut(K key, V value) {
        return change(key, value, draft -> true).found();
    }

    @Override
    public void putAll(Map<? extends K, ? extends V> map) {
        run(() -> bulk.putAll(map));
    }

    @Override
    public boolean putIfAbsent(K key, V value) {
        return change(key, value, draft -> draft.current() == null).changes();
    }

    @Override
    public boolean replace(K key, V oldValue, V newValue) {
        checkOpen();
        codec.checked(oldValue);
        SessionPuts session = sessionPuts();
        if (session != null) {
            // Liberty still holds the session's lock, and the record may name the new attributes.
            session.flush();
            if (oldValue.equals(newValue)) {
                // Liberty has just read the old value, so the replacement counts as made at that
                // read.
                return true;
            }
        }
        return change(key, newValue, draft -> draft.has(oldValue)).changes();
    }

    @Override
    public boolean replace(K key, V value) {
        return getAndReplace(key, value) != null;
    }

    @Override
    public @Nullable V getAndReplace(K key, V value) {
        return change(key, value, draft -> draft.current() != null).found();
    }

    private Draft<K, V> change(K key, V value, Predicate<Draft<K, V>> condition) {
        checkOpen();
        codec.checked(value);
        return call(
                () ->
                        updates.readAndChange(
                                key,
                                draft -> {
                                    if (condition.test(draft)) {
                                        draft.put(value);
                                    }
                                }));
    }

    @Override
    public boolean remove(K key) {
        SessionPuts session = sessionPuts();
        if (session != null && key instanceof String attribute) {
            session.removed(attribute);
        }
        return call(() -> updates.remove(key));
    }

    @Override
    public boolean remove(K key, V oldValue) {
        checkOpen();
        codec.checked(oldValue);
        Consumer<Draft<K, V>> decision =
                draft -> {
                    if (draft.has(oldValue)) {
                        draft.remove();
                    }
                };
        return call(() -> updates.readAndChange(key, decision)).changes();
    }

    @Override
    public @Nullable V getAndRemove(K key) {
        return call(() -> updates.readAndChange(key, Draft::remove)).found();
    }

    @Override
    public void removeAll(Set<? extends K> keys) {
        run(() -> bulk.removeAll(keys));
    }

    @Override
    public void removeAll() {
        run(() -> new EntryIterator<>(updates, this::checkOpen).removeRest(bulk));
    }

    @Override
    public void clear() {
        run(updates::clear);
    }

    @Override
    public <T> @Nullable T invoke(K key, EntryProcessor<K, V, T> processor, Object... arguments) {
        checkOpen();
        Objects.requireNonNull(processor, "entryProcessor");
        return this.<@Nullable T>call(() -> updates.invoke(key, processor, arguments));
    }

    @Override
    public <T> Map<K, EntryProcessorResult<T>> invokeAll(
            Set<? extends K> keys, EntryProcessor<K, V, T> processor, Object... arguments) {
        Collection<K> checked = call(() -> bulk.named(keys).values());
        Objects.requireNonNull(processor, "entryProcessor");
        Map<K, EntryProcessorResult<T>> results = new LinkedHashMap<>();
        CacheException absence = null;
        for (K key : checked) {
            try {
                if (absence != null) {
                    // Each further key would wait for the node again.
                    throw absence;
                }
                T result = invoke(key, processor, arguments);
                if (result != null) {
                    results.put(key, () -> result);
                }
            } catch (CacheException e) {
                absence =
                        e.getCause() instanceof MpregUnavailableException
                                        && !(e instanceof EntryProcessorException)
                                ? e
                                : absence;
                results.put(
                        key,
                        () -> {
                            throw e instanceof EntryProcessorException
                                    ? e
                                    : new EntryProcessorException(e);
                        });
            }
        }
        return results;
    }

    @Override
    public Iterator<Entry<K, V>> iterator() {
        checkOpen();
        return new EntryIterator<>(updates, this::checkOpen);
    }

    @Override
    public <C extends Configuration<K, V>> C getConfiguration(Class<C> type) {
        return CacheErrors.unwrap(lifecycle.configuration(), type);
    }

    @Override
    public void registerCacheEntryListener(CacheEntryListenerConfiguration<K, V> listener) {
        run(() -> lifecycle.register(Objects.requireNonNull(listener, "listener")));
    }

    @Override
    public void deregisterCacheEntryListener(CacheEntryListenerConfiguration<K, V> listener) {
        run(() -> lifecycle.deregister(Objects.requireNonNull(listener, "listener")));
    }

    @Override
    public String getName() {
        return name;
    }

    @Override
    public CacheManager getCacheManager() {
        return owner.manager();
    }

    /** Closes this object. The region and its entries stay. */
    @Override
    public void close() {
        if (lifecycle.close()) {
            link.close();
            updates.close();
            owner.onClose().accept(this);
        }
    }

    @Override
    public boolean isClosed() {
        return lifecycle.isClosed();
    }

    @Override
    public <T> T unwrap(Class<T> type) {
        return CacheErrors.unwrap(this, type);
    }

    /**
     * Returns the puts of the HTTP session that this thread writes, if this is one of its caches.
     */
    private @Nullable SessionPuts sessionPuts() {
        return getName().startsWith(LIBERTY_SESSIONS) ? SessionPuts.current() : null;
    }

    @SuppressWarnings("unchecked") // they were given to put
    private void putChanged(Map<String, byte[]> attributes) {
        Map<K, V> changed = new HashMap<>((Map<K, V>) attributes);
        run(
                () -> {
                    changed.entrySet().removeIf(one -> updates.has(one.getKey(), one.getValue()));
                    bulk.putAll(changed);
                });
    }
}
