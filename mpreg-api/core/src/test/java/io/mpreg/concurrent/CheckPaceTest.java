package io.mpreg.concurrent;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Checks are rare while nothing changes, and close together while a thread may have blocked. */
class CheckPaceTest {

    private final CheckPace pace = new CheckPace(0);

    private List<Long> pausesAfter(int... longestOpen) {
        return IntStream.of(longestOpen)
                .mapToObj(
                        open -> {
                            pace.unchanged(open);
                            return pace.pause().toMillis();
                        })
                .toList();
    }

    @Test
    void aWaitingThreadIsFollowedUntilItGoesOn() {
        assertThat(pausesAfter(0, 0, 0, 0, 0, 0)).containsExactly(4L, 8L, 16L, 32L, 64L, 64L);
        assertThat(pausesAfter(1, 2, 3, 0)).containsExactly(2L, 2L, 2L, 64L);
    }

    @Test
    void threadsThatWaitBrieflyInTurnDoNotKeepTheChecksClose() {
        pausesAfter(0, 0, 0, 0, 0);

        assertThat(pausesAfter(1, 1, 1, 2, 2)).containsExactly(2L, 64L, 2L, 2L, 64L);
    }

    @Test
    void aNewThreadStartsOver() {
        pausesAfter(0, 0, 0, 0, 0);
        pace.changed();

        assertThat(pace.pause().toMillis()).isEqualTo(2);
        assertThat(pausesAfter(0)).containsExactly(4L);
    }
}
