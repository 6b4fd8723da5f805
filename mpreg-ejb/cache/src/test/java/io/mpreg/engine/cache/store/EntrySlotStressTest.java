package io.mpreg.engine.cache.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Payload;
import io.mpreg.api.cache.CacheClient;
import io.mpreg.api.cache.PutOptions;
import io.mpreg.api.cache.RegionSpec;
import io.mpreg.engine.cache.CacheFixture;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Readers use the slots while entries are replaced, removed and evicted. */
@Timeout(value = 60, unit = TimeUnit.SECONDS)
@Tag("slow")
class EntrySlotStressTest {

    private static final int KEYS = 6;
    private static final int WRITES = 20_000;

    private final CacheFixture cache = new CacheFixture();
    private final CacheClient region = cache.client("r");
    private final ExecutorService threads = Executors.newFixedThreadPool(4);

    /** The lowest value that a reader may still see for each key. */
    private final AtomicLongArray floors = new AtomicLongArray(KEYS);

    private final AtomicInteger writers = new AtomicInteger(2);

    @AfterEach
    void stop() {
        threads.shutdownNow();
    }

    /*
     * The values of a key increase. After a write returns or its value is read, no reader sees an older value. After a removal returns, no reader sees the removed value.
     */
    @ParameterizedTest
    @ValueSource(ints = {100, 3})
    void readersNeverSeeRemovedOrOlderValues(int room) throws Exception {
        region.configure(RegionSpec.defaults().maxEntries(room));
        List<Future<Long>> all = new ArrayList<>();
        for (int i = 0; i < 2; i++) {
            int mine = i;
            all.add(threads.submit(() -> write(mine)));
            all.add(threads.submit(reader(i)));
        }
        for (Future<Long> each : all) {
            each.get(); // rethrows the failed assertions of readers and writers
        }
        assertThat(region.stats().size()).isLessThanOrEqualTo(room);
        region.clear();
        assertThat(region.stats().bytes()).isZero();
    }

    /** Writes every other key and returns the number of writes. */
    private Long write(int first) {
        try {
            SplittableRandom random = new SplittableRandom(first);
            for (long n = 1; n <= WRITES; n++) {
                int at = first + 2 * random.nextInt(KEYS / 2);
                String key = "k." + at;
                switch (random.nextInt(8)) {
                    case 0 -> region.remove(key);
                    case 1 -> region.invalidate(key);
                    case 2 -> region.invalidatePattern(key);
                    case 3 -> {
                        region.put(key, n, PutOptions.NONE.tags("t" + at));
                        region.invalidateTag("t" + at);
                    }
                    case 4 -> {
                        region.put(key, n, PutOptions.NONE.dependsOn("in." + at));
                        region.invalidateDependency("in." + at);
                    }
                    case 5 -> region.put(key, n, PutOptions.NONE.tags("t" + at));
                    case 6 -> region.put(key, n, PutOptions.NONE.dependsOn("in." + at));
                    default -> region.put(key, n);
                }
                // The key now has either no entry or the value just written.
                floors.accumulateAndGet(at, n, Math::max);
            }
            return (long) WRITES;
        } finally {
            writers.decrementAndGet();
        }
    }

    private Callable<Long> reader(int seed) {
        return () -> {
            SplittableRandom random = new SplittableRandom(seed);
            long reads = 0;
            while (writers.get() > 0) {
                int at = random.nextInt(KEYS);
                long floor = floors.get(at);
                Long found = region.get("k." + at).map(v -> v.as(Long.class)).orElse(null);
                if (found != null) {
                    assertThat(found)
                            .as("key %d, reader %d", at, seed)
                            .isGreaterThanOrEqualTo(floor);
                    floors.accumulateAndGet(at, found, Math::max);
                }
                reads++;
            }
            return reads;
        };
    }

    /** Evictions race with writes of the same keys. */
    @Test
    void aWriterFindsItsOwnValueOrNothing() throws Exception {
        region.configure(RegionSpec.defaults().maxEntries(3));
        AtomicLong found = new AtomicLong();
        List<Future<Boolean>> all = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            String key = "own." + i;
            all.add(
                    threads.submit(
                            () -> {
                                for (long n = 0; n < WRITES; n++) {
                                    region.put(key, n);
                                    for (int read = 0; read < 3; read++) {
                                        Long value =
                                                region.get(key)
                                                        .map(v -> v.as(Long.class))
                                                        .orElse(null);
                                        assertThat(value == null || value == n).isTrue();
                                        found.addAndGet(value == null ? 0 : 1);
                                    }
                                }
                                return true;
                            }));
        }
        for (Future<Boolean> each : all) {
            assertThat(each.get()).isTrue();
        }
        assertThat(found).hasPositiveValue();
        assertThat(region.stats().size()).isLessThanOrEqualTo(3);
    }

    /** A slot never returns a value or entry older than one it returned before. */
    @Test
    void aSlotNeverGoesBack() throws Exception {
        RegionEntry.Owner home = () -> "home";
        EntrySlot slot = new EntrySlot(entry(home, 0), 1, 1);
        AtomicInteger running = new AtomicInteger(1);
        List<Future<Long>> readers = new ArrayList<>();
        for (int i = 0; i < 2; i++) {
            readers.add(
                    threads.submit(
                            () -> {
                                long hotReads = 0;
                                long last = 0;
                                while (running.get() > 0) {
                                    RegionEntry entry = slot.entry();
                                    assertThat(number(entry.value())).isGreaterThanOrEqualTo(last);
                                    last = number(entry.value());
                                    Payload value = slot.readHot();
                                    if (value == null) {
                                        slot.use();
                                    } else {
                                        assertThat(number(value)).isGreaterThanOrEqualTo(last);
                                        last = number(value);
                                        hotReads++;
                                    }
                                }
                                return hotReads;
                            }));
        }
        try {
            for (int n = 1; n <= 50 * WRITES; n++) {
                assertThat(slot.replace(entry(home, n), 1, 1)).isNotNull();
            }
        } finally {
            running.decrementAndGet();
        }
        for (Future<Long> each : readers) {
            assertThat(each.get()).isPositive();
        }
    }

    private static RegionEntry entry(RegionEntry.Owner home, long n) {
        byte[] bytes = ByteBuffer.allocate(Long.BYTES).putLong(n).array();
        return new RegionEntry(home, "k", Payload.json(bytes), n, 0, EntryAttributes.PLAIN);
    }

    private static long number(Payload payload) {
        return ByteBuffer.wrap(payload.bytes()).getLong();
    }
}
