package io.mpreg.bench.jcache.probe;

import java.io.Serializable;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.cache.Cache;
import javax.cache.CacheManager;
import javax.cache.configuration.MutableConfiguration;
import javax.cache.processor.EntryProcessor;
import javax.cache.processor.MutableEntry;
import org.jspecify.annotations.Nullable;

/**
 * Four caches, each with one operation. An operation runs on blocks of keys; no two threads may use
 * the same block at once.
 */
final class CacheLoad {

    static final int BLOCK = 32;
    static final int BLOCKS = 128;

    private static final int KEYS = BLOCK * BLOCKS;
    private static final String TEXT = ":" + "0123456789".repeat(10);
    private static final Increment INCREMENT = new Increment();

    private final String[] keys =
            IntStream.range(0, KEYS).mapToObj(key -> "order-" + key).toArray(String[]::new);
    private final String[] expectedTexts =
            IntStream.range(0, KEYS).mapToObj(CacheLoad::text).toArray(String[]::new);
    private final Order[] expectedOrders =
            IntStream.range(0, KEYS).mapToObj(Order::new).toArray(Order[]::new);
    private final long[] puts = new long[KEYS];
    private final long[] increments = new long[KEYS];

    private final Cache<String, String> strings;
    private final Cache<String, Order> objects;
    private final Cache<String, String> written;
    private final Cache<String, Long> counters;

    CacheLoad(CacheManager manager) {
        strings = cache(manager, "strings", String.class);
        objects = cache(manager, "objects", Order.class);
        written = cache(manager, "written", String.class);
        counters = cache(manager, "counters", Long.class);
    }

    /** Returns a cache that the provider's configuration or another node has made, or a new one. */
    private static <V> Cache<String, V> cache(CacheManager manager, String name, Class<V> values) {
        Cache<String, V> known = manager.getCache(name);
        return known != null
                ? known
                : manager.createCache(
                        name,
                        new MutableConfiguration<String, V>()
                                .setTypes(String.class, values)
                                .setStoreByValue(true));
    }

    private static String text(long number) {
        return number + TEXT;
    }

    /** Writes all entries, and fails if the provider shares an object with its caller. */
    void fill() {
        strings.putAll(entries(CacheLoad::text));
        objects.putAll(entries(Order::new));
        written.putAll(entries(key -> text(0)));
        counters.putAll(entries(key -> 0L));
        for (int key = 0; key < BLOCK; key++) {
            Order given = new Order(key);
            objects.put(keys[key], given);
            given.add("added after the put", 1);
            objects.get(keys[key]).add("added after a get", 1);
        }
        getObjects(0);
    }

    private <V> Map<String, V> entries(IntFunction<V> values) {
        return IntStream.range(0, KEYS)
                .boxed()
                .collect(Collectors.toMap(key -> keys[key], values::apply));
    }

    /** Returns the operation of a cache, which takes the first key of a block. */
    IntConsumer operation(String cache) {
        return switch (cache) {
            case "strings" -> this::getStrings;
            case "objects" -> this::getObjects;
            case "written" -> this::put;
            case "counters" -> this::invoke;
            default -> throw new IllegalArgumentException("no cache " + cache);
        };
    }

    private void getStrings(int first) {
        for (int key = first; key < first + BLOCK; key++) {
            check(expectedTexts[key], strings.get(keys[key]));
        }
    }

    private void getObjects(int first) {
        for (int key = first; key < first + BLOCK; key++) {
            check(expectedOrders[key], objects.get(keys[key]));
        }
    }

    private void put(int first) {
        for (int key = first; key < first + BLOCK; key++) {
            written.put(keys[key], text(++puts[key]));
        }
    }

    private void invoke(int first) {
        for (int key = first; key < first + BLOCK; key++) {
            check(++increments[key], counters.invoke(keys[key], INCREMENT));
        }
    }

    private static void check(Object expected, @Nullable Object found) {
        if (!expected.equals(found)) {
            throw new IllegalStateException("expected " + expected + ", but found " + found);
        }
    }

    /** Returns the number of keys that have no entry on this node, in all caches. */
    long missing() {
        return List.of(strings, objects, written, counters).stream()
                .mapToLong(cache -> KEYS - values(cache).size())
                .sum();
    }

    /** Returns the number of writes since {@link #fill} that this node sees in a cache. */
    long writes(String cache) {
        return switch (cache) {
            case "written" ->
                    values(written).stream()
                            .mapToLong(text -> Long.parseLong(text.replace(TEXT, "")))
                            .sum();
            case "counters" -> values(counters).stream().mapToLong(Long::longValue).sum();
            default -> throw new IllegalArgumentException("no writes in " + cache);
        };
    }

    private <V> Collection<V> values(Cache<String, V> cache) {
        // Infinispan asks the set whether it contains null, which Set.of refuses.
        return cache.getAll(new HashSet<>(List.of(keys))).values();
    }

    /** A processor that adds one. Hazelcast sends it to the owner of the key. */
    private static final class Increment
            implements EntryProcessor<String, Long, Long>, Serializable {

        private static final long serialVersionUID = 1L;

        @Override
        public Long process(MutableEntry<String, Long> entry, Object... arguments) {
            Long next = entry.getValue() + 1;
            entry.setValue(next);
            return next;
        }
    }
}
