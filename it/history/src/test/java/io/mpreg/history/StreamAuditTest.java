package io.mpreg.history;

import static io.mpreg.history.StreamAudit.Kind.DIVERGED;
import static io.mpreg.history.StreamAudit.Kind.OVERTRIMMED;
import static io.mpreg.history.StreamAudit.Kind.RENUMBERED;
import static io.mpreg.history.StreamAudit.Kind.SKIPPED;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.history.StreamAudit.Entry;
import io.mpreg.history.StreamAudit.Violation;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class StreamAuditTest {
    private final StreamAudit audit = new StreamAudit("s", List.of("billing", "archive"));
    private final StreamAudit trimmed = new StreamAudit("s", List.of("slow"), 2);

    private static List<Entry> entries(long... offsets) {
        return LongStream.of(offsets).mapToObj(offset -> new Entry(offset, "m" + offset)).toList();
    }

    private void deliver(String group, long... offsets) {
        entries(offsets).forEach(entry -> audit.delivered(group, entry, 1, 0));
    }

    private void deliverToAll(long... offsets) {
        deliver("billing", offsets);
        deliver("archive", offsets);
    }

    private void deliverTrimmed(long epoch, long missed, long... offsets) {
        entries(offsets).forEach(entry -> trimmed.delivered("slow", entry, epoch, missed));
    }

    private static Violation skipped(String text) {
        return new Violation(SKIPPED, "s: " + text);
    }

    @Test
    void repeatedAndUnorderedDeliveriesAndUnconfirmedMessagesAreNoViolation() {
        audit.confirmed("n1", new Entry(1, "m1"));
        deliverToAll(2, 0, 1, 1);
        audit.paged("reader", 0, entries(0, 1), 2, false);
        audit.paged("reader", 2, entries(2), 3, false);
        audit.paged("reader", 3, entries(), 3, false);
        audit.readToEnd("reader", audit.end(), 3);

        assertThat(audit.check()).isEmpty();
        assertThat(audit.missing()).isZero();
    }

    @Test
    void anOffsetThatNamesAnotherMessageThanItsReceiptHasDivergedOnce() {
        audit.confirmed("n1", new Entry(0, "other"));
        deliverToAll(0);

        assertThat(audit.check())
                .containsExactly(
                        new Violation(
                                DIVERGED,
                                "s: other at offset 0 for the receipt of n1,"
                                        + " but m0 at offset 0 for billing"));
    }

    @Test
    void aPageThatDisagreesWithAGroupHasDiverged() {
        deliverToAll(0);
        audit.paged("reader", 0, List.of(new Entry(0, "other")), 1, false);

        assertThat(audit.check()).extracting(Violation::kind).containsExactly(DIVERGED);
    }

    @Test
    void aMessageUnderASecondOffsetIsRenumbered() {
        deliverToAll(0);
        audit.delivered("billing", new Entry(1, "m0"), 1, 0);
        audit.delivered("archive", new Entry(1, "m0"), 1, 0);

        assertThat(audit.check()).extracting(Violation::kind).containsExactly(RENUMBERED);
    }

    @Test
    void aGroupMustGetEveryOffsetThatAnybodyHasSeen() {
        audit.confirmed("n1", new Entry(5, "m5"));
        deliver("billing", 0, 1, 2, 3, 4, 5);
        deliver("archive", 1, 4);

        assertThat(audit.missing()).isEqualTo(4);
        assertThat(audit.check())
                .containsExactly(
                        skipped("archive never got offsets 0 to 0"),
                        skipped("archive never got offsets 2 to 3"),
                        skipped("archive never got offsets 5 to 5"));
    }

    @Test
    void aPageHasNoGapAtItsStartWithinOrAtItsEndAndNeverGoesBack() {
        deliverToAll(0, 1, 2, 3);
        audit.paged("start", 0, entries(1, 2), 3, false);
        audit.paged("within", 0, entries(0, 2), 3, false);
        audit.paged("end", 0, entries(0), 2, false);
        audit.paged("back", 3, entries(), 2, false);

        assertThat(audit.check())
                .containsExactly(
                        skipped("start went on at offset 1, not at 0"),
                        skipped("within went on at offset 2, not at 1"),
                        skipped("end went on at offset 2, not at 1"),
                        skipped("back went on at offset 2, not at 3"));
    }

    @Test
    void aWholeReadingReachesEveryOffsetThatWasKnownBefore() {
        deliverToAll(0, 1);
        audit.readToEnd("reader", audit.end(), 1);

        assertThat(audit.check())
                .containsExactly(skipped("reader found the end at offset 1, not at 2"));
    }

    @Test
    void aLostDiskExcusesOnlyTheOffsetsSinceTheLastRest() {
        deliver("billing", 0, 1);
        deliver("archive", 0);
        audit.rested();
        deliver("billing", 2);
        audit.diskLost();
        audit.delivered("archive", new Entry(1, "anew"), 1, 0);
        audit.confirmed("n1", new Entry(0, "anew"));
        audit.paged("reader", 3, entries(), 0, false);

        assertThat(audit.check()).containsExactly(skipped("archive never got offsets 1 to 1"));
    }

    @Test
    void aGroupMayLackAsManyTrimmedOffsetsAsItWasToldOfAndARedeliveryTellsNothingNew() {
        deliverTrimmed(1, 0, 0);
        deliverTrimmed(1, 2, 4, 4);
        trimmed.retained("info", 4, 6);

        assertThat(trimmed.missing()).isOne();
        assertThat(trimmed.check())
                .containsExactly(
                        skipped("slow lacks 3 trimmed offsets from 1 on, and was told of 2"));

        deliverTrimmed(1, 1, 5);

        assertThat(trimmed.check()).isEmpty();
        assertThat(trimmed.announced()).isEqualTo(3);
    }

    @Test
    void anAnnouncementExcusesNoOffsetThatIsRetained() {
        deliverTrimmed(1, 3, 3);
        trimmed.retained("info", 2, 4);

        assertThat(trimmed.check()).containsExactly(skipped("slow never got offsets 2 to 2"));
    }

    @Test
    void aPageMayBeginLaterOnlyIfItSaysSoAndTheRetentionIsKept() {
        deliverTrimmed(1, 0, 0, 1, 2, 3);
        trimmed.paged("told", 0, entries(2, 3), 4, true);
        trimmed.paged("silent", 0, entries(2, 3), 4, false);
        trimmed.paged("short", 0, entries(3), 4, true);

        assertThat(trimmed.check())
                .containsExactly(
                        skipped("silent went on at offset 2, not at 0"),
                        new Violation(OVERTRIMMED, "s: short found only offsets 3 to 3"));
    }

    @Test
    void aStreamThatMustRetainEverythingMayAnnounceNoLoss() {
        deliverToAll(0, 1);
        audit.paged("reader", 0, entries(1), 2, true);

        assertThat(audit.check()).extracting(Violation::kind).containsExactly(OVERTRIMMED);
    }

    @Test
    void aSoughtGroupMustGetEveryOffsetAgainInItsNewEpoch() {
        deliverTrimmed(1, 0, 0, 1, 2, 3);
        assertThat(trimmed.beginSeek("slow")).hasValue(4);
        deliverTrimmed(2, 0, 1);
        trimmed.sought("slow", 1, 1);
        deliverTrimmed(1, 0, 2);
        deliverTrimmed(2, 0, 3);

        assertThat(trimmed.beginSeek("slow")).as("a seek that would hide the gap").isEmpty();
        assertThat(trimmed.check()).containsExactly(skipped("slow never got offsets 2 to 2"));
    }

    @Test
    void aSeekMayBeAdjustedOnlyUpToTheFirstOffset() {
        deliverTrimmed(1, 0, 0, 1, 2, 3);
        trimmed.retained("info", 2, 4);
        trimmed.sought("slow", 0, 2);
        trimmed.sought("slow", 0, 3);

        assertThat(trimmed.check())
                .containsExactly(skipped("the seek of slow went on at offset 3, not at 0"));
    }
}
