package io.mpreg.engine.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregLimitException;
import io.mpreg.api.cache.CacheClient;
import io.mpreg.api.cache.PutOptions;
import io.mpreg.api.cache.RegionSpec;
import io.mpreg.engine.cache.spi.CacheSettings;
import io.mpreg.engine.memory.MemoryBudget;
import io.mpreg.engine.route.UnifiedMessage;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Each region was within its limits, and all together took more than the heap: the node ended with
 * an OutOfMemoryError.
 */
class CacheWithinItsMemoryTest {

    private static final long BUDGET = 4 << 20;

    private final Queue<Runnable> workers = new ArrayDeque<>();
    private final MemoryBudget memory = new MemoryBudget(BUDGET, workers::add);
    private final CacheFixture cache = new CacheFixture(CacheSettings.defaults(), memory);

    private void work() {
        Runnable task;
        while ((task = workers.poll()) != null) {
            task.run();
        }
    }

    private List<CacheClient> regions(RegionSpec.Policy policy) {
        List<CacheClient> regions =
                IntStream.range(0, 8).mapToObj(i -> cache.client("r" + i)).toList();
        regions.forEach(region -> region.configure(RegionSpec.defaults().policy(policy)));
        return regions;
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NO_EVICTION")
    @Tag("slow")
    void allRegionsTogetherStayWithinTheBudget(RegionSpec.Policy policy) {
        List<CacheClient> regions = regions(policy);
        String value = "x".repeat(6000);
        for (int i = 0; i < 5000; i++) {
            regions.get(i % 8).put("key" + i, value, PutOptions.NONE.tags("t" + i % 10));
            assertThat(memory.used()).isLessThan(BUDGET);
            if (i % 500 == 0) {
                work();
            }
        }
        assertThat(regions)
                .allSatisfy(region -> assertThat(region.stats().size()).isGreaterThan(20));
        regions.forEach(CacheClient::clear);
        assertThat(memory.used()).isLessThan(8 * (48 << 10));
    }

    @Test
    void theLargestRegionEvictsMost() {
        List<CacheClient> regions = regions(RegionSpec.Policy.W_TINY_LFU);
        String value = "x".repeat(1000);
        regions.get(0).put("small", value);
        for (int i = 0; i < 10_000; i++) {
            regions.get(1).put("key" + i, value);
        }
        work();
        assertThat(regions.get(0).contains("small")).isTrue();
        assertThat(regions.get(1).stats().memoryEvictions()).isGreaterThan(5000);
    }

    @Test
    void eventsSayWhyAnEntryHadToMakeRoom() {
        List<UnifiedMessage> evictions = cache.listen("mpreg.cache.events.*.evict");
        CacheClient region = cache.client("small");
        region.configure(RegionSpec.defaults().policy(RegionSpec.Policy.LRU).maxEntries(1));
        region.put("a", 1);
        region.put("b", 1);
        assertThat(evictions).hasSize(1);
        assertThat(evictions.get(0).payload().text()).contains("\"cause\":\"SIZE\"");
        assertThat(region.stats().memoryEvictions()).isZero();
        for (int i = 0; i < 1000; i++) {
            cache.client("large").put("key" + i, "x".repeat(6000));
        }
        assertThat(evictions.get(evictions.size() - 1).payload().text())
                .contains("\"cause\":\"MEMORY\"");
    }

    @Test
    void overwrittenEntriesAreBookedOnce() {
        CacheClient region = cache.client("r");
        for (int i = 0; i < 10_000; i++) {
            region.put("key" + i % 10, i % 2 == 0 ? "x".repeat(i) : 7);
        }
        assertThat(memory.used()).isBetween(50_000L, 150_000L);
        assertThat(region.stats().evictions()).isZero();
    }

    @Test
    void aValueThatWouldDriveOutAllOthersIsRefused() {
        CacheFixture tiny =
                new CacheFixture(CacheSettings.defaults(), new MemoryBudget(1 << 20, workers::add));
        tiny.client("r").put("k", "old");
        char[] text = new char[600_000];
        Arrays.fill(text, 'x');
        assertThatThrownBy(() -> tiny.client("r").put("k", new String(text)))
                .isInstanceOfSatisfying(
                        MpregLimitException.class,
                        e -> assertThat(e.code()).isEqualTo(ErrorCode.LIMIT_REACHED))
                .hasMessageContaining("mpreg.node.memory");
        assertThat(tiny.client("r").get("k", String.class)).contains("old");
        String loaded =
                tiny.client("r")
                        .getOrLoad("l", String.class, key -> new String(text), PutOptions.NONE);
        assertThat(loaded).hasSize(600_000);
        assertThat(tiny.client("r").contains("l")).isFalse();
    }
}
