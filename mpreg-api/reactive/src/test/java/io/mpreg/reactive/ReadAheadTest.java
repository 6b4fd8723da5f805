package io.mpreg.reactive;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The size of takes. */
class ReadAheadTest {

    @ParameterizedTest(name = "{0} ms and {1} bytes each: {2}")
    @CsvSource({"0, 100, 256", "10, 100, 10", "5000, 100, 1", "0, 1048576, 8", "0, 16777216, 1"})
    void followsTheSpeedOfTheConsumerAndTheSizeOfItsMessages(int millis, int bytes, int expected) {
        ReadAhead ahead = new ReadAhead(256);
        long now = 0;
        int size = ahead.next(now);
        for (int take = 0; take < 10; take++) {
            ahead.arrived(size, bytes, now);
            now += (long) size * millis;
            size = ahead.next(now);
            assertThat(size).isBetween(1, expected);
        }

        assertThat(size).isEqualTo(expected);
    }
}
