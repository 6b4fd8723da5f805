package io.mpreg.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class QueueAuditTest {
    private final QueueAudit audit = new QueueAudit();

    private void deliver(int... numbers) {
        Arrays.stream(numbers).forEach(audit::delivered);
    }

    @Test
    void overlappingSendsOfTwoSendersMayArriveInAnyOrderAndUnconfirmedOnesNever() {
        List.of("a", "b", "a").forEach(sender -> audit.sending(sender, "k"));
        audit.confirmed(0);
        audit.confirmed(1);
        deliver(1, 1, 0);
        assertThat(audit.violations()).isEmpty();
        assertThat(audit.totals()).isEqualTo(new QueueAudit.Totals(3, 2, 0, 0, 0, 1));
    }

    @Test
    void aSendMustNotPassOneThatWasConfirmedBeforeItBegan() {
        audit.confirmed(audit.sending("a", "k"));
        audit.confirmed(audit.sending("b", "k"));
        deliver(1, 0);
        assertThat(audit.violations()).hasSize(1);
    }

    @Test
    void lossesReturnsAndSwapsAreCounted() {
        List.of("a", "a", "a").forEach(sender -> audit.sending(sender, "k"));
        List.of(0, 1, 2).forEach(audit::confirmed);
        deliver(1, 0);
        audit.acknowledged(0);
        deliver(0);
        assertThat(audit.totals()).isEqualTo(new QueueAudit.Totals(3, 3, 1, 1, 1, 0));
        assertThat(audit.violations()).hasSize(2);
    }
}
