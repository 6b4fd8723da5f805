package io.mpreg.jcache.entry;

import io.mpreg.jcache.link.Customizations;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.cache.configuration.CompleteConfiguration;
import javax.cache.integration.CacheLoader;
import javax.cache.integration.CacheLoaderException;
import javax.cache.integration.CacheWriter;
import javax.cache.integration.CacheWriterException;
import org.jspecify.annotations.Nullable;

/** The loader and the writer of a cache, with the standard's exceptions. */
final class BackingStore<K, V> implements AutoCloseable {
    private final @Nullable CacheLoader<K, V> loader;
    private final @Nullable CacheWriter<K, V> writer;
    private final boolean readsThrough;

    @SuppressWarnings("unchecked") // a writer only reads keys and values
    BackingStore(CompleteConfiguration<K, V> configuration) {
        var loaders = configuration.getCacheLoaderFactory();
        var writers = configuration.getCacheWriterFactory();
        loader = loaders == null ? null : loaders.create();
        readsThrough = loader != null && configuration.isReadThrough();
        writer =
                writers == null || !configuration.isWriteThrough()
                        ? null
                        : (CacheWriter<K, V>) writers.create();
    }

    boolean hasLoader() {
        return loader != null;
    }

    boolean readsThrough() {
        return readsThrough;
    }

    boolean writesThrough() {
        return writer != null;
    }

    @Nullable V load(K key) {
        return loading(() -> Objects.requireNonNull(loader).load(key));
    }

    Map<K, V> loadAll(List<K> keys) {
        Map<K, V> loaded = loading(() -> Objects.requireNonNull(loader).loadAll(keys));
        return loaded == null ? Map.of() : loaded;
    }

    private static <T> @Nullable T loading(Supplier<@Nullable T> call) {
        try {
            return call.get();
        } catch (CacheLoaderException e) {
            throw e;
        } catch (RuntimeException e) {
            throw new CacheLoaderException(e);
        }
    }

    /** Calls the writer. */
    void write(Consumer<CacheWriter<K, V>> call) {
        try {
            call.accept(Objects.requireNonNull(writer));
        } catch (CacheWriterException e) {
            throw e;
        } catch (RuntimeException e) {
            throw new CacheWriterException(e);
        }
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // the same instance
    public void close() {
        Customizations.close(loader);
        if (writer != (Object) loader) {
            Customizations.close(writer);
        }
    }
}
