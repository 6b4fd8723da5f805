package io.mpreg.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.cache.RegionSpec;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RegionKeysTest {
    private static ConfigReader keys(String value) {
        return new ConfigReader(key -> Optional.of(value));
    }

    @Test
    void everySettingHasAnOption() {
        ConfigReader keys =
                keys(
                        "Prices mode=replicated policy=LRU max-entries = 5 max-bytes=1KiB ttl=1h max-idle=0 refresh-after=50m conflict=manual without-majority=refuse,\n plain");

        assertThat(RegionKeys.read(keys, 2))
                .isEqualTo(
                        Map.of(
                                "plain",
                                RegionSpec.defaults(),
                                "Prices",
                                RegionSpec.defaults()
                                        .mode(RegionSpec.Mode.REPLICATED)
                                        .policy(RegionSpec.Policy.LRU)
                                        .maxEntries(5)
                                        .maxBytes(1024)
                                        .timeToLive(Duration.ofHours(1))
                                        .maxIdle(Duration.ZERO)
                                        .refreshAfter(Duration.ofMinutes(50))
                                        .conflict(RegionSpec.Conflict.MANUAL)
                                        .withoutMajority(RegionSpec.WithoutMajority.REFUSE)));
        assertThat(keys.problems()).isEmpty();
    }

    @Test
    void theDefaultPolicyMustEvict() {
        ConfigReader keys = keys("NO_EVICTION");
        RegionKeys.defaultPolicy(keys, RegionSpec.Policy.LRU);
        assertThat(keys.problems()).singleElement().asString().contains("mpreg.cache.policy");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "r tll=1h | region 'r': 'tll=1h'",
                "r ttl=soon | 'ttl=soon'",
                "r max-entries=0 | 'max-entries=0'",
                "r REPLICATED | 'REPLICATED'",
                "r ttl=1h ttl=2h | 'ttl' is set twice",
                "r ttl=1h, mode=LOCAL | region 'mode=LOCAL'",
                "r policy=no-eviction mode=invalidation | choose REPLICATED or LOCAL",
                "r, r | region 'r' twice",
                "a, b, c | max-regions is 2"
            })
    void aMistakeIsNamed(String value, String named) {
        ConfigReader keys = keys(value);

        RegionKeys.read(keys, 2);

        assertThat(keys.problems())
                .singleElement()
                .asString()
                .contains("mpreg.cache.regions", named);
    }
}
