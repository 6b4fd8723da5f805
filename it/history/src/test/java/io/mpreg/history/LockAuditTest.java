package io.mpreg.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.history.LockAudit.Attempt;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The audit rejects two holders, a fence that does not rise, and a refusal without a holder. */
class LockAuditTest {
    private static final long SECOND = 1_000_000_000;

    private long now = -5 * SECOND;
    private final LockAudit audit = new LockAudit(() -> now, Duration.ofSeconds(10));

    private Attempt hold(long fence) {
        Attempt attempt = audit.acquiring("holder");
        attempt.granted(fence);
        return attempt;
    }

    private void refuseAfter(long seconds) {
        now += seconds * SECOND;
        audit.acquiring("another").refused();
    }

    private List<String> kinds() {
        return audit.check().violations().stream().map(text -> text.split(":", 2)[0]).toList();
    }

    @Test
    void aWaiterMayHoldAsSoonAsTheReleaseHasBegun() {
        Attempt waiter = audit.acquiring("waiter");
        Attempt first = hold(1);
        refuseAfter(60);
        first.ended();
        waiter.granted(5);
        first.released();
        assertThat(audit.check()).isEqualTo(new AuditResult(2, 0, List.of()));
        assertThat(audit.refusals()).isOne();
    }

    @Test
    void aLossThatIsToldAfterTheNextGrantIsRejected() {
        Attempt first = hold(1);
        hold(2).ended();
        hold(3).ended();
        first.ended();
        assertThat(kinds()).containsExactly("overlap", "overlap");
    }

    @Test
    void aBeliefEndsAtItsDeadline() {
        Attempt first = hold(1);
        first.believesUntil(now + SECOND);
        first.silent();
        now += SECOND;
        hold(2);
        assertThat(kinds()).isEmpty();
        first.believesUntil(now + SECOND);
        assertThat(kinds()).containsExactly("overlap");
    }

    @Test
    void aRepeatedFenceIsRejected() {
        hold(1).released();
        hold(1).released();
        assertThat(kinds()).containsExactly("repeated");
    }

    @Test
    void aLowerFenceOfALaterHolderIsRejectedAlthoughItAskedFirst() {
        Attempt waiter = audit.acquiring("waiter");
        hold(2).released();
        waiter.granted(1);
        assertThat(kinds()).containsExactly("fell");
    }

    @Test
    void aGrantThatNobodyBelievesMayComeLateButNotForALaterRequest() {
        Attempt slow = audit.acquiring("slow");
        hold(3);
        slow.ended();
        slow.granted(1);
        assertThat(kinds()).isEmpty();
        Attempt later = audit.acquiring("later");
        later.ended();
        later.granted(2);
        assertThat(kinds()).containsExactly("fell");
    }

    @Test
    void refusalsDoNotExplainEachOther() {
        Attempt one = audit.acquiring("one");
        refuseAfter(0);
        one.refused();
        hold(1);
        assertThat(kinds()).containsExactly("unexplained", "unexplained");
    }

    @Test
    void aLeaseExplainsNoRefusalAfterItsReleaseOrAHigherFence() {
        hold(1).ended();
        Attempt second = hold(2);
        second.ended();
        refuseAfter(0);
        second.released();
        assertThat(kinds()).isEmpty();
        refuseAfter(0);
        assertThat(kinds()).containsExactly("unexplained");
    }

    @Test
    void aFailedAttemptExplainsRefusalsWhileItLingers() {
        audit.acquiring("unlucky").ended();
        refuseAfter(9);
        assertThat(audit.check()).isEqualTo(new AuditResult(0, 1, List.of()));
        refuseAfter(2);
        assertThat(kinds()).containsExactly("unexplained");
    }

    @Test
    void aLeaseLingersAnewAfterEachFaultThatItMayHaveMet() {
        hold(1).ended();
        for (int fault = 0; fault < 2; fault++) {
            audit.disturbed();
            refuseAfter(60);
            assertThat(kinds()).isEmpty();
            audit.recovered();
            refuseAfter(9);
        }
        assertThat(kinds()).isEmpty();
        now += 2 * SECOND;
        audit.disturbed();
        refuseAfter(0);
        assertThat(kinds()).containsExactly("unexplained");
    }

    @Test
    void oneFaultInALongHistoryIsFound() {
        for (int fence = 1; fence <= 50_000; fence++) {
            Attempt holder = hold(2L * fence);
            refuseAfter(1);
            holder.released();
        }
        assertThat(audit.check()).isEqualTo(new AuditResult(50_000, 0, List.of()));
        hold(777);
        assertThat(kinds()).containsExactly("fell");
    }
}
