package io.mpreg.engine.cache;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.cache.CacheClient;
import io.mpreg.api.cache.StructureType;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A counter that was changed in place kept the size of its first value. */
class CounterBytesTest {

    @Test
    void theRegionCountsTheCurrentDigits() {
        CacheClient region = new CacheFixture().client("r");
        for (long value : new long[] {1, 1_000_000_000_000L, -42, 7}) {
            region.structure("k", StructureType.COUNTER, "set", Map.of("value", value));
            assertThat(region.stats().bytes()).isEqualTo(Long.toString(value).length());
        }
    }
}
