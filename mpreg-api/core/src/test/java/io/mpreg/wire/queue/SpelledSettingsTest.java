package io.mpreg.wire.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.cache.RegionSpec;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SpelledSettingsTest {

    @Test
    void eachSpellingNamesTheField() {
        assertThat(
                        SpelledSettings.toFields(
                                Map.of(
                                        "backoff",
                                        "5s",
                                        "max-retries",
                                        10,
                                        "ACK_TIMEOUT",
                                        "PT1S",
                                        "ttlMs",
                                        7,
                                        "retainTime",
                                        "1m",
                                        "retain-bytes",
                                        "1KiB")))
                .isEqualTo(
                        Map.of(
                                "backoffMs",
                                5000L,
                                "maxRetries",
                                10,
                                "ackTimeoutMs",
                                1000L,
                                "ttlMs",
                                7,
                                "retainMs",
                                60_000L,
                                "retainBytes",
                                1024L));
    }

    @Test
    void aNumberWithoutAUnitAndTwoSpellingsAreRefused() {
        assertThatThrownBy(() -> SpelledSettings.toFields(Map.of("backoff", 5)))
                .hasMessageContaining("such as 30s");
        assertThatThrownBy(() -> SpelledSettings.toFields(Map.of("max-depth", 5, "maxDepth", 6)))
                .hasMessageContaining("keep one");
    }

    @Test
    void aRegionTakesThemToo() {
        assertThat(RegionSpec.defaults().with("maxEntries=5 maxIdleMs=2000"))
                .isEqualTo(RegionSpec.defaults().with("max-entries=5 max-idle=2s"));
    }
}
