package io.mpreg.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.mpreg.history.SagaAudit.Runs;
import io.mpreg.history.SagaAudit.Step;
import io.mpreg.history.SagaEntry.Kind;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The audit accepts what a saga may do under faults, and names each thing that it may not. */
class SagaAuditTest {
    private static final List<Step> CHAIN =
            List.of(
                    new Step("a", List.of(), true),
                    new Step("b", List.of("a"), true),
                    new Step("c", List.of("b"), true));

    private final SagaAudit audit = new SagaAudit();

    private void submit(List<Step> steps, boolean succeeds) {
        audit.expect("s", steps, succeeds);
        add(Kind.CONFIRMED, "", "");
    }

    private void add(Kind kind, String call, String detail) {
        audit.record(SagaEntry.parse(new SagaEntry(kind, "s", call, detail).line()));
    }

    private void start(String call) {
        add(Kind.STARTED, call, "s:" + call);
    }

    private void run(String... calls) {
        for (String call : calls) {
            start(call);
            add(Kind.DONE, call, "value");
        }
    }

    private void fail(String call) {
        start(call);
        add(Kind.FAILED, call, "");
    }

    private void end(String state) {
        add(Kind.ANNOUNCED, "message", state);
        add(Kind.ACKNOWLEDGED, "", "");
        add(Kind.ENDED, "", state);
    }

    private List<String> kinds() {
        return audit.check().violations().stream().map(text -> text.split(":", 2)[0]).toList();
    }

    @Test
    void aCallMayBeRepeatedUntilItIsKnownToBeStored() {
        submit(CHAIN, false);
        run("a", "a", "b");
        fail("c");
        fail("b.undo");
        run("b.undo", "b.undo", "a.undo");
        add(Kind.ANNOUNCED, "message", "COMPENSATED");
        end("COMPENSATED");
        assertThat(audit.check()).isEqualTo(new AuditResult(1, 0, List.of()));
        assertThat(audit.runs()).isEqualTo(new Runs(8, 2, 2));
    }

    @Test
    void onlyAConfirmedSagaMustEnd() {
        audit.expect("unconfirmed", CHAIN, true);
        submit(CHAIN, true);
        run("a");
        assertThat(audit.violations()).isEmpty();
        assertThat(audit.check().uncertain()).isOne();
        assertThat(kinds()).containsExactly("unfinished");
    }

    @Test
    void theResultAndItsMessageHaveTheStateOfTheScript() {
        submit(CHAIN, false);
        fail("a");
        end("FAILED");
        assertThat(kinds()).containsExactly("wrong", "wrong");
    }

    @Test
    void aSagaThatSucceedsHasEveryEffect() {
        submit(CHAIN, true);
        run("a", "b");
        end("SUCCEEDED");
        assertThat(kinds()).containsExactly("incomplete");
    }

    @Test
    void everyEffectOfACompensatedSagaIsUndone() {
        submit(CHAIN, false);
        run("a", "b", "b.undo");
        fail("a.undo");
        end("COMPENSATED");
        assertThat(kinds()).containsExactly("incomplete");
    }

    @Test
    void aStepWithoutAnEffectIsNotUndone() {
        submit(CHAIN, false);
        fail("a");
        run("a.undo");
        end("COMPENSATED");
        assertThat(kinds()).containsExactly("needless");
    }

    @Test
    void aSagaThatSucceedsUndoesNothing() {
        submit(CHAIN, true);
        run("a", "b", "c", "c.undo");
        end("SUCCEEDED");
        assertThat(kinds()).containsExactly("needless");
    }

    @Test
    void aStepWaitsForItsDependencies() {
        submit(CHAIN, true);
        start("a");
        run("b", "a", "c");
        end("SUCCEEDED");
        assertThat(kinds()).containsExactly("early");
    }

    @Test
    void dependantsAreUndoneFirstAlsoBehindAStepWithoutACompensation() {
        submit(List.of(CHAIN.get(0), new Step("b", List.of("a"), false), CHAIN.get(2)), false);
        run("a", "b", "c", "a.undo", "c.undo");
        end("COMPENSATED");
        assertThat(kinds()).containsExactly("early");
    }

    @Test
    void aCompensationWaitsForADependantThatStillRuns() {
        submit(CHAIN, false);
        run("a");
        start("b");
        run("a.undo");
        add(Kind.DONE, "b", "value");
        run("b.undo");
        end("COMPENSATED");
        assertThat(kinds()).containsExactly("early");
    }

    @Test
    void theAnnouncementFollowsTheLastEffect() {
        submit(CHAIN, true);
        run("a", "b");
        start("c");
        end("SUCCEEDED");
        add(Kind.DONE, "c", "value");
        assertThat(kinds()).containsExactly("early");
    }

    @Test
    void eachEvidenceOfAStoredOutcomeForbidsAnotherRun() {
        submit(CHAIN, false);
        run("a", "b", "a", "c");
        add(Kind.SHOWN, "c", "");
        run("c", "c.undo", "b.undo", "c.undo", "a.undo");
        end("COMPENSATED");
        run("a.undo");
        assertThat(audit.violations())
                .containsExactly(
                        "rerun: s a started after b had started",
                        "rerun: s c started after a node had shown it as succeeded",
                        "rerun: s c.undo started after b.undo had started",
                        "rerun: s a.undo started after the announcement of the end");
        assertThat(audit.runs().repeats()).isZero();
    }

    @Test
    void aStepDoesNotRunAfterItsCompensation() {
        submit(CHAIN, false);
        run("a", "a.undo", "a");
        end("COMPENSATED");
        assertThat(kinds()).containsExactly("rerun");
    }

    @Test
    void aCallHasOneKeyAndPassesOnOneOfItsValues() {
        submit(CHAIN, true);
        run("a");
        add(Kind.STARTED, "a", "another-key");
        add(Kind.DONE, "a", "second");
        add(Kind.PASSED, "a", "second");
        add(Kind.PASSED, "a", "second");
        add(Kind.PASSED, "a", "value");
        add(Kind.PASSED, "b", "invented");
        assertThat(audit.violations()).hasSize(3).allMatch(text -> text.startsWith("diverged"));
    }

    @Test
    void aResultNeedsAMessage() {
        submit(CHAIN, true);
        run("a", "b", "c");
        add(Kind.ENDED, "", "SUCCEEDED");
        assertThat(kinds()).containsExactly("unannounced");
    }

    @Test
    void aSecondMessageIsRejected() {
        submit(CHAIN, false);
        end("COMPENSATED");
        add(Kind.ANNOUNCED, "another", "COMPENSATED");
        assertThat(kinds()).containsExactly("doubled");
    }

    @Test
    void aSecondMessageIsRejectedAlsoWithTheSameId() {
        submit(CHAIN, false);
        end("COMPENSATED");
        end("COMPENSATED");
        assertThat(kinds()).containsExactly("doubled");
    }

    @Test
    void anEntryWithoutAScriptIsNotOverlooked() {
        assertThatIllegalArgumentException().isThrownBy(() -> start("a"));
        assertThatIllegalArgumentException().isThrownBy(() -> SagaEntry.parse("DONE s a"));
    }
}
