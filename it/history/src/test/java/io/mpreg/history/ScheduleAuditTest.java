package io.mpreg.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The audit tells a redelivery from a second message, and misses no due time. */
class ScheduleAuditTest {
    private final ScheduleAudit audit = new ScheduleAudit(second(1), Duration.ofSeconds(1));

    private static Instant second(long number) {
        return Instant.ofEpochSecond(number);
    }

    private void deliver(long due, String id) {
        audit.delivered(second(due), id, second(9));
    }

    private List<String> kinds() {
        return audit.check().violations().stream().map(text -> text.split(":", 2)[0]).toList();
    }

    @Test
    void aMessageMayComeLateAndAgain() {
        deliver(2, "b");
        deliver(1, "a");
        deliver(1, "a");
        audit.acknowledged(second(1));
        audit.expectUntil(second(2));
        assertThat(audit.check()).isEqualTo(new AuditResult(2, 0, List.of()));
        assertThat(audit.redeliveries()).isOne();
    }

    @Test
    void aSecondMessageIsRejectedAlsoWithTheSameId() {
        deliver(1, "a");
        deliver(1, "b");
        for (int copy = 0; copy < 2; copy++) {
            deliver(2, "c");
            audit.acknowledged(second(2));
        }
        assertThat(kinds()).containsExactly("doubled", "doubled");
    }

    @Test
    void aDueTimeWithoutAMessageIsRejectedAlsoAtBothEnds() {
        deliver(2, "a");
        deliver(4, "b");
        assertThat(kinds()).isEmpty();
        audit.expectUntil(second(5));
        assertThat(kinds()).containsExactly("lost", "lost", "lost");
    }

    @Test
    void aMessageBeforeItsTimeOrBetweenDueTimesIsRejected() {
        deliver(10, "a");
        audit.delivered(second(1).plusMillis(500), "b", second(2));
        assertThat(kinds()).containsExactly("stray", "stray");
    }
}
