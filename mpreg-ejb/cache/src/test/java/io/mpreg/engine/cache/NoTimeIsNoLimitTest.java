package io.mpreg.engine.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.cache.CacheClient;
import io.mpreg.api.cache.PutOptions;
import io.mpreg.api.cache.RegionSpec;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * A time to live of 0 stands for no limit in the configuration; in a region it was refused, and an
 * entry with it was gone at once.
 */
class NoTimeIsNoLimitTest {

    private final CacheFixture cache = new CacheFixture();

    @ParameterizedTest
    @EnumSource(RegionSpec.Policy.class)
    void zeroStandsForNoLimit(RegionSpec.Policy policy) {
        CacheClient region = cache.client("r");
        region.configure(
                RegionSpec.defaults()
                        .policy(policy)
                        .timeToLive(Duration.ZERO)
                        .maxIdle(Duration.ZERO)
                        .refreshAfter(Duration.ZERO));
        region.put("k", "old");
        cache.time.advance(Duration.ofHours(1));
        assertThat(region.getOrLoad("k", String.class, key -> "new", PutOptions.NONE))
                .isEqualTo("old");
        assertThat(region.get("k", String.class)).contains("old");
    }

    @Test
    void anEntryCanOutliveItsRegionsTime() {
        CacheClient region = cache.client("r");
        region.configure(RegionSpec.defaults().timeToLive(Duration.ofSeconds(1)));
        region.put("k", 1);
        region.put("for ever", 1, PutOptions.NONE.timeToLive(Duration.ZERO));
        cache.time.advance(Duration.ofMinutes(1));
        assertThat(region.contains("k")).isFalse();
        assertThat(region.contains("for ever")).isTrue();
    }

    @Test
    void negativeTimesAreRefused() {
        assertThatThrownBy(
                        () ->
                                cache.client("r")
                                        .configure(
                                                RegionSpec.defaults()
                                                        .maxIdle(Duration.ofSeconds(-1))))
                .isInstanceOf(MpregRequestException.class);
    }
}
