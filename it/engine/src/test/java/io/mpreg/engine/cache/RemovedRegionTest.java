package io.mpreg.engine.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.MpregLimitException;
import io.mpreg.api.cache.CacheClient;
import io.mpreg.api.cache.PutOptions;
import io.mpreg.api.cache.RegionSpec;
import io.mpreg.engine.memory.MemoryBudget;
import io.mpreg.engine.node.ThreadedNode;
import io.mpreg.engine.route.UnifiedMessage;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node at its region limit accepted no new region until it was restarted. */
class RemovedRegionTest {

    private final MemoryBudget memory = new MemoryBudget(1 << 20, Runnable::run);
    private final CacheFixture cache = new CacheFixture(CacheTestSettings.maxRegions(2), memory);

    @Test
    void aRemovedRegionMakesRoomForAnother() {
        CacheClient first = cache.client("a");
        first.put("k", 1);
        cache.client("b").put("k", 1);
        first.clear();
        assertThatThrownBy(() -> cache.client("c").put("k", 1))
                .isInstanceOf(MpregLimitException.class)
                .hasMessageContaining("remove");
        assertThat(first.removeRegion()).isTrue();
        assertThat(first.removeRegion()).isFalse();
        cache.client("c").put("k", 1);
        assertThat(cache.engine.regions()).containsExactly("b", "c");
    }

    @Test
    void nothingIsLeftOfIt() {
        List<UnifiedMessage> told = cache.listen("mpreg.cache.coordination.remove.*");
        CacheClient region = cache.client("a");
        region.configure(RegionSpec.defaults().maxEntries(1));
        region.put("k", "x".repeat(100_000));
        cache.client("b").put("derived", 1, PutOptions.NONE.dependsOn("a:k"));
        long other = memory.used();
        assertThat(region.removeRegion()).isTrue();
        assertThat(memory.used()).isLessThanOrEqualTo(other - 100_000);
        assertThat(region.get("k")).isEmpty();
        assertThat(cache.client("b").contains("derived")).isFalse();
        assertThat(told).hasSize(1);
        assertThat(told.get(0).payload().text()).contains("\"region\":\"a\"");
        region.put("k", 2);
        region.put("l", 2);
        assertThat(region.stats().size()).as("with default settings").isEqualTo(2);
    }

    @Test
    void whatIsLoadedMeanwhileIsNotKept() {
        CacheClient region = cache.client("a");
        region.put("other", 1);
        region.getOrLoad("k", Integer.class, key -> region.removeRegion() ? 1 : 0, PutOptions.NONE);
        assertThat(region.contains("k")).isFalse();
    }

    @Test
    void clientsOverAConnectionRemoveRegionsToo(@TempDir Path data) {
        try (ThreadedNode node = new ThreadedNode(data)) {
            CacheClient region = node.client().cache("r");
            region.put("k", 1);
            assertThat(region.removeRegion()).isTrue();
            assertThat(region.removeRegion()).isFalse();
            assertThat(node.node.cache().regions()).isEmpty();
        }
    }
}
