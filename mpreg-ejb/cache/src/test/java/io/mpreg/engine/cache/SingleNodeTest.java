package io.mpreg.engine.cache;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.cache.CacheCheck;
import io.mpreg.api.cache.CacheClient;
import io.mpreg.api.cache.PeerWarmUp;
import io.mpreg.api.cache.PutOptions;
import io.mpreg.api.cache.RegionSpec;
import io.mpreg.engine.route.UnifiedMessage;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Every mode and cluster operation works on a node without peers. */
class SingleNodeTest {

    private final CacheFixture cache = new CacheFixture();
    private final CacheClient region = cache.client("r");

    @ParameterizedTest
    @EnumSource(RegionSpec.Mode.class)
    void everyModeStoresInvalidatesAndAgrees(RegionSpec.Mode mode) {
        List<UnifiedMessage> writes = cache.listen("mpreg.cache.coordination.#");
        region.configure(RegionSpec.defaults().mode(mode));
        region.put("a", 1, PutOptions.NONE.tags("t"));
        region.put("b", 2);

        assertThat(region.invalidateTag("t")).isEqualTo(1);
        assertThat(region.check(true))
                .isCompletedWithValue(
                        new CacheCheck(1, List.of(), false, 0, Map.of("n1", 1L), Set.of()));
        assertThat(writes).hasSize(mode == RegionSpec.Mode.LOCAL ? 0 : 2);
    }

    @Test
    void aMissingRegionHasNoKeys() {
        assertThat(region.check(false))
                .isCompletedWithValue(
                        new CacheCheck(0, List.of(), false, 0, Map.of("n1", 0L), Set.of()));
    }

    @Test
    void thereIsNothingToFetch() {
        region.configure(RegionSpec.defaults().mode(RegionSpec.Mode.REPLICATED));
        region.put("a", 1);

        assertThat(region.warmFromPeers())
                .isCompletedWithValue(new PeerWarmUp(Optional.empty(), 0, 1));
    }
}
