package io.mpreg.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.ledger.app.Entry;
import io.mpreg.ledger.app.Kind;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PausesTest {

    private long second = 1000;
    private final Pauses pauses = new Pauses(() -> Instant.ofEpochSecond(second));

    @Test
    void workPausesUntilItsLastTryOrWithoutOneUntilNow() {
        pauses.posted(Entry.of(1));
        second += 1;
        pauses.answered(Kind.CONSUMER, Entry.of(1));
        second += 6;
        pauses.answered(Kind.CONSUMER, Entry.of(1));
        second += 20;

        assertThat(pauses.longest())
                .containsEntry(Kind.CONSUMER, Duration.ofSeconds(7))
                .containsEntry(Kind.STREAM, Duration.ofSeconds(27));
    }

    @ParameterizedTest
    @CsvSource({
        "STEP, 15,",
        "STEP, 16, paused",
        "STEP, 34, paused for a timeout",
        "STEP, 46, paused",
        "CONSUMER, 34, paused"
    })
    void onlyAStepHasTheRuleOfItsTimeout(Kind kind, int seconds, @Nullable String rule) {
        assertThat(Pauses.violation(kind, Duration.ofSeconds(seconds), 1).map(Violation::rule))
                .isEqualTo(Optional.ofNullable(rule));
    }

    @Test
    void aFaultOfTheDatabaseDoublesTheLimit() {
        assertThat(Pauses.violation(Kind.CONSUMER, Duration.ofSeconds(30), 2)).isEmpty();
        assertThat(Pauses.violation(Kind.CONSUMER, Duration.ofSeconds(31), 2)).isPresent();
    }

    @Test
    void skippedDueTimesBelongToThePauseOfTheSchedule() {
        pauses.answered(Kind.SCHEDULE, Entry.of(1000));
        second = 1041;
        pauses.answered(Kind.SCHEDULE, Entry.of(1040));

        assertThat(pauses.longest()).containsEntry(Kind.SCHEDULE, Duration.ofSeconds(31));
    }

    @Test
    void theTimeBeforeAFaultAndExcusedWorkDoNotCount() {
        pauses.posted(Entry.of(1));
        second += 20;
        pauses.countFromNow((kind, entry) -> kind == Kind.STREAM);
        second += 3;

        assertThat(pauses.longest())
                .containsEntry(Kind.CONSUMER, Duration.ofSeconds(3))
                .doesNotContainKey(Kind.STREAM);
    }
}
