package io.mpreg.engine.cache;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.cache.CacheClient;
import io.mpreg.api.cache.PutOptions;
import io.mpreg.api.cache.RegionSpec;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** A time to live of 0 means no limit, as in the configuration, in JMS and in other caches. */
class ZeroIsNoLifetimeTest {

    private static final Duration LONG = Duration.ofHours(1);

    private final CacheFixture cache = new CacheFixture();

    @Test
    void anEntryWithoutALifetimeOutlivesTheOthersOfItsRegion() {
        CacheClient region = cache.client("brief");
        region.configure(RegionSpec.defaults().timeToLive(Duration.ofSeconds(1)));
        region.put("mortal", 1L);
        region.put("eternal", 1L, PutOptions.NONE.timeToLive(Duration.ZERO));
        cache.time.advance(LONG);
        assertThat(region.contains("mortal")).isFalse();
        assertThat(region.contains("eternal")).isTrue();
    }

    @Test
    void aRegionWithoutTimesKeepsItsEntries() {
        CacheClient region = cache.client("long");
        region.configure(
                RegionSpec.defaults()
                        .timeToLive(Duration.ZERO)
                        .maxIdle(Duration.ZERO)
                        .refreshAfter(Duration.ZERO));
        region.put("a", 1L);
        cache.time.advance(LONG);
        assertThat(region.contains("a")).isTrue();
    }
}
