package io.mpreg.engine.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.cache.CacheClient;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Invalidation by pattern missed keys that were not valid topics. */
class PatternsSeeEveryKeyTest {

    private final CacheClient region = new CacheFixture().client("r");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Ann Lee",
                "O'Brien",
                "a/b",
                "Jörg Müller",
                "",
                "  ",
                "50%",
                "*",
                "#1",
                "\n",
                "李",
                "a,b"
            })
    void whatPeopleTypeIsASegment(String name) {
        for (String pattern : List.of("customers.*.orders", "#", "customers.#", "#.orders")) {
            region.put("customers." + name + ".orders", 1);
            assertThat(region.scan(pattern, 10, Optional.empty()).keys()).hasSize(1);
            assertThat(region.invalidatePattern(pattern)).as(pattern).isEqualTo(1);
        }
        region.put("customers." + name + ".orders", 1);
        assertThat(region.invalidatePattern("customers.*")).isZero();
        assertThat(region.invalidatePattern("other.#")).isZero();
    }

    @ParameterizedTest
    @CsvSource({
        "customers.Ann Lee.*, customers.Ann Lee.orders",
        "a..b, a..b",
        "a.*, a.",
        "'*.', 'x.'",
        "O'Brien.#, O'Brien"
    })
    void patternsHoldWhatKeysHold(String pattern, String key) {
        region.put(key, 1);
        region.put("another." + key, 1);
        assertThat(region.invalidatePattern(pattern)).isEqualTo(1);
        assertThat(region.contains(key)).isFalse();
    }

    @Test
    void aKeyOfManySegmentsIsSeenToo() {
        region.put("a.".repeat(100) + "z", 1);
        assertThat(region.invalidatePattern("a.#.z")).isEqualTo(1);
    }

    @Test
    void aPartOfASegmentIsNoPattern() {
        assertThatThrownBy(() -> region.invalidatePattern("user*"))
                .isInstanceOf(MpregRequestException.class)
                .hasMessageContaining("'user*'");
        assertThatThrownBy(() -> region.invalidatePattern(""))
                .isInstanceOf(MpregRequestException.class);
    }
}
