package io.mpreg.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Times were refused as people type them, and the longest durations overflowed. */
class TypedTimesTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "2026-01-01T08:30Z",
                "2026-01-01T08:30:00Z",
                "2026-01-01T08:30:00.000000000Z",
                "2026-01-01t08:30z",
                "2026-01-01 08:30Z",
                " 2026-01-01  08:30 Z ",
                "2026-01-01T09:30+01:00",
                "2026-01-01T09:30+0100",
                "2026-01-01T09:30+01",
                "2026-01-01 09:30 +01:00",
                "2026-01-01T09:30+01:00[Europe/Berlin]",
                "2026-01-01T09:30[Europe/Berlin]",
                "1767256200000"
            })
    void areTakenAsPeopleTypeThem(String text) {
        assertThat(InstantText.parse(text)).isEqualTo(Instant.parse("2026-01-01T08:30:00Z"));
    }

    @ParameterizedTest
    @CsvSource({
        "2026-01-01T08:30, no zone",
        "2026-01-01, no time of day",
        "2026-01-01Z, no time of day",
        "tomorrow, ISO 8601",
        "2026-13-01T08:30Z, ISO 8601",
        "'', ISO 8601",
        "1767256200, not seconds"
    })
    void areRefusedSayingWhatIsMissing(String text, String reason) {
        assertThatThrownBy(() -> InstantText.parse(text))
                .isInstanceOf(DateTimeException.class)
                .hasMessageContaining(reason);
    }

    @Test
    void anyInstantOfJavaIsTaken() {
        for (Instant time : new Instant[] {Instant.MIN, Instant.MAX, Instant.EPOCH}) {
            assertThat(InstantText.parse(time.toString())).isEqualTo(time);
        }
    }

    @Test
    void theLongestDurationLeavesRoomForThePresent() {
        long millis = Millis.of(ChronoUnit.FOREVER.getDuration());
        assertThat(Math.addExact(millis, Instant.now().toEpochMilli())).isPositive();
        assertThat(Millis.of(Duration.ofSeconds(Long.MIN_VALUE))).isEqualTo(-millis);
        assertThat(Millis.of(Duration.ofMillis(17))).isEqualTo(17);
    }
}
