package io.mpreg.api.cdi.fake;

import io.mpreg.api.Correlation;
import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.Value;
import io.mpreg.api.cache.CacheLoader;
import io.mpreg.api.cache.CacheLookup;
import io.mpreg.api.cache.CacheReservation;
import io.mpreg.api.cache.PutOptions;
import io.mpreg.api.cache.PutReceipt;
import io.mpreg.api.cache.RegionSpec;
import io.mpreg.api.codec.ValueCodec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/** A region of a {@link MemoryNode}. */
public final class MemoryCache {

    public final Map<String, Payload> entries = new TreeMap<>();
    public final Map<String, PutOptions> options = new TreeMap<>();
    public final List<String> invalidatedUnder = new ArrayList<>();

    /** The declarations, each with the number of entries at its time. */
    public final BlockingQueue<Map.Entry<RegionSpec, Integer>> declared =
            new LinkedBlockingQueue<>();

    private final String region;

    /** Number of invalidations so far. */
    private int generation;

    MemoryCache(String region) {
        this.region = region;
    }

    Object client(ValueCodec codec) {
        return new Client(codec);
    }

    /** The client methods that the tests need. */
    @SuppressWarnings("UnusedMethod") // called by reflection through Partial
    private final class Client {
        private final ValueCodec codec;

        Client(ValueCodec codec) {
            this.codec = codec;
        }

        String region() {
            return region;
        }

        void declare(RegionSpec spec) {
            declared.add(Map.entry(spec, entries.size()));
        }

        Optional<Value> get(String key) {
            return Optional.ofNullable(entries.get(key)).map(p -> new Value(p, codec));
        }

        <T> Optional<T> get(String key, Class<T> type) {
            return get(key).map(value -> value.as(type));
        }

        <T> T getOrLoad(String key, Class<T> type, CacheLoader<T> loader, PutOptions how) {
            Payload known = entries.get(key);
            if (known == null) {
                try {
                    known = codec.encode(loader.load(key));
                } catch (Exception e) {
                    throw MpregException.of(
                            ErrorCode.EXECUTION_FAILED, "the loader failed: " + e, Map.of(), e);
                }
                entries.put(key, known);
                options.put(key, how);
            }
            return codec.decode(known, type);
        }

        CacheLookup getOrReserve(String key, PutOptions how) {
            Optional<Value> known = get(key);
            int before = generation;
            Object place =
                    new Object() {
                        String generation() {
                            return "g" + before;
                        }

                        boolean keep(Object value) {
                            return keep(value, how);
                        }

                        boolean keep(Object value, PutOptions given) {
                            return before == generation && put(key, value, given).stored();
                        }

                        void close() {}
                    };
            return new CacheLookup(
                    known,
                    known.isPresent()
                            ? Optional.empty()
                            : Optional.of(Partial.of(CacheReservation.class, place)));
        }

        boolean contains(String key) {
            return entries.containsKey(key);
        }

        PutReceipt put(String key, Object value, PutOptions how) {
            if (how.ifAbsent() && entries.containsKey(key)) {
                return new PutReceipt(false, 1);
            }
            entries.put(key, codec.encode(value));
            options.put(key, how);
            return new PutReceipt(true, 1);
        }

        int putAll(Map<String, ?> values, PutOptions how) {
            values.forEach((key, value) -> put(key, value, how));
            return values.size();
        }

        boolean remove(String key) {
            return entries.remove(key) != null;
        }

        int invalidate(String key) {
            generation++;
            invalidatedUnder.add(Correlation.current().orElse("none"));
            return entries.remove(key) == null ? 0 : 1;
        }

        int invalidatePattern(String pattern) {
            int before = entries.size();
            String regex = pattern.replace(".", "\\.").replace("*", "[^.]+").replace("#", ".*");
            entries.keySet().removeIf(key -> key.matches(regex));
            return before - entries.size();
        }

        int invalidateTag(String tag) {
            int before = entries.size();
            entries.keySet().removeIf(key -> options.get(key).tags().contains(tag));
            return before - entries.size();
        }

        long clear() {
            int before = entries.size();
            entries.clear();
            return before;
        }
    }
}
