package io.mpreg.history;

import static io.mpreg.history.DeliveryAudit.Kind.DOUBLED;
import static io.mpreg.history.DeliveryAudit.Kind.FALSELY_CONFIRMED;
import static io.mpreg.history.DeliveryAudit.Kind.LOST;
import static io.mpreg.history.DeliveryAudit.Kind.REORDERED;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.history.DeliveryAudit.Kind;
import io.mpreg.history.DeliveryAudit.Violation;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class DeliveryAuditTest {
    private static final List<String> BILLING = List.of("billing");
    private static final List<String> BOTH = List.of("billing", "audit");

    private final DeliveryAudit audit = new DeliveryAudit();

    private int confirmed(List<String> receivers) {
        int number = audit.sending(receivers);
        audit.confirmed(number);
        return number;
    }

    private void consume(String receiver, int... numbers) {
        for (int number : numbers) {
            audit.delivered(receiver, number, "id" + number);
            audit.acknowledged(receiver, number);
        }
    }

    private List<Kind> found() {
        return audit.check().violations().stream().map(Violation::kind).toList();
    }

    @Test
    void aConfirmedMessageIsLostUntilEveryReceiverHasIt() {
        audit.phase("kill n2");
        consume("billing", confirmed(BOTH));
        assertThat(audit.check().violations())
                .containsExactly(new Violation(LOST, "message 0 (kill n2) never came to audit"));
        assertThat(audit.missing(0, "audit"::equals)).isOne();
        assertThat(audit.missing(0, "billing"::equals)).isZero();
        assertThat(audit.missing(1, receiver -> true)).isZero();
        consume("audit", 0);
        assertThat(found()).isEmpty();
    }

    @Test
    void anUnconfirmedMessageMayArriveOrNotButNotTwice() {
        audit.sending(BOTH);
        consume("billing", 0);
        assertThat(found()).isEmpty();
        consume("billing", 0);
        assertThat(found()).containsExactly(DOUBLED);
    }

    @Test
    void aRepeatedDeliveryIsDoubledOnlyIfItIsAcknowledgedAgain() {
        audit.delivered("billing", confirmed(BILLING), "id0");
        consume("billing", 0);
        audit.delivered("billing", 0, "id0");
        assertThat(audit.check()).isEqualTo(new DeliveryAudit.Findings(1, 1, 1, 1, List.of()));
        audit.acknowledged("billing", 0);
        assertThat(found()).containsExactly(DOUBLED);
    }

    @Test
    void twoMessagesOfOneDedupeIdAreDoubledAndCountOnce() {
        consume("billing", confirmed(BILLING));
        audit.delivered("billing", 0, "another id");
        assertThat(found()).containsExactly(DOUBLED);
        audit.acknowledged("billing", 0);
        assertThat(found()).containsExactly(DOUBLED);
    }

    @Test
    void overlappingSendsOfOneSenderKeepTheirOrder() {
        audit.sending(BILLING, "a", "k");
        audit.sending(BILLING, "a", "k");
        audit.confirmed(0);
        audit.confirmed(1);
        consume("billing", 1, 0);
        assertThat(found()).containsExactly(REORDERED);
    }

    @Test
    void aSendMustNotPassOneOfAnotherSenderThatWasConfirmedBeforeItBegan() {
        audit.confirmed(audit.sending(BOTH, "a", "k"));
        audit.sending(BOTH, "b", "k");
        consume("audit", 0, 1);
        assertThat(found()).containsExactly(LOST);
        consume("billing", 1, 0);
        assertThat(found()).containsExactly(REORDERED);
    }

    @Test
    void otherKeysOverlappingSendersAndUnconfirmedSendsHaveNoOrder() {
        audit.sending(BILLING, "a", "k");
        audit.confirmed(audit.sending(BILLING, "a", "other"));
        audit.sending(BILLING, "a", "k");
        audit.sending(BILLING, "b", "k");
        audit.confirmed(2);
        audit.confirmed(3);
        consume("billing", 3, 2, 1, 0);
        assertThat(found()).isEmpty();
    }

    @Test
    void aFalseConfirmationCountsEvenIfTheMessageArrives() {
        audit.confirmedFalsely(audit.sending(BILLING), "by a minority");
        consume("billing", 0);
        assertThat(found()).containsExactly(FALSELY_CONFIRMED);
        assertThat(audit.check().toString())
                .contains("1 falsely_confirmed", "message 0 was confirmed by a minority");
    }

    @Test
    void anAddresseeThatLeavesIsOwedOnlyWhatWasConfirmedBefore() {
        confirmed(BILLING);
        int open = audit.sending(BOTH);
        audit.detached("billing");
        audit.confirmed(open);
        assertThat(audit.check().violations())
                .extracting(Violation::text)
                .containsExactly(
                        "message 0 never came to billing", "message 1 never came to audit");
    }

    @Test
    void aLostDiskExcusesOnlyTheUnreplicatedMessagesOfItsTime() {
        confirmed(BILLING);
        int from = audit.next();
        confirmed(BOTH);
        consume("billing", confirmed(BILLING));
        audit.diskLost(from, Set.of("audit"));
        audit.delivered("billing", 2, "its deduplication key is lost");
        confirmed(BILLING);
        assertThat(audit.check().violations())
                .extracting(Violation::text)
                .containsExactly(
                        "message 0 never came to billing",
                        "message 1 never came to audit",
                        "message 3 never came to billing");
    }
}
