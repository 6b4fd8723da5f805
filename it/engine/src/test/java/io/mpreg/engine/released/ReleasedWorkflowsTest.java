package io.mpreg.engine.released;

import static io.mpreg.engine.released.DataRecorder.HOUR;
import static io.mpreg.engine.released.DataRecorder.guaranteed;
import static io.mpreg.engine.released.SignalRecorder.APPROVED;
import static io.mpreg.engine.released.SignalRecorder.PAID;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.rpc.RpcResult;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.api.workflow.Flow;
import io.mpreg.api.workflow.WorkflowState;
import io.mpreg.api.workflow.WorkflowStatus;
import io.mpreg.api.workflow.WorkflowStatus.CallState;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The workflows of {@link SignalRecorder} go on, from the folders and from the backup. Never
 * regenerate an archive.
 */
@ParameterizedClass
@ValueSource(strings = {"0.4.0/node", "0.4.0/cluster", "0.5.0/node", "0.5.0/cluster"})
@Tag("slow")
class ReleasedWorkflowsTest extends OpenedArchive {

    ReleasedWorkflowsTest(String name) {
        super(name);
    }

    @Test
    void aSignalThatCameBeforeItsTurnEndsItsWait() throws IOException {
        open(SOON);
        expectSignalled();
    }

    @Test
    void aKeptSignalReachesTheWorkflowThatStartsLater() throws IOException {
        open(SOON);
        expectKeptSignal();
    }

    @Test
    void aWaitGoesOnWithItsOtherValueWhenItsTimeIsOver() throws IOException {
        open(LATER);
        assertThat(value("patient", "paid")).isEqualTo("unpaid");
    }

    @Test
    void conditionsChooseTheSteps() throws IOException {
        open(SOON);
        expectConditions();
    }

    @Test
    void equalWaitsTakeAnEventEach() throws IOException {
        open(SOON);
        nodes.run(() -> ann.topics().publish(guaranteed("scanned", "1")));
        nodes.run(() -> ann.topics().publish(guaranteed("scanned", "2")));
        assertThat(List.of(value("twice", "first"), value("twice", "second")))
                .containsExactly("1", "2");
    }

    @Test
    void aWorkflowFromTheOutboxGetsTheEventOfItsListener() throws IOException {
        open(SOON);
        relay("outbox-workflow");
        assertThat(value("listened", "r")).isEqualTo("parcel");
    }

    @Test
    void aSignalFromTheOutboxReachesItsWorkflow() throws IOException {
        open(SOON);
        relay("outbox-signal");
        assertThat(value("patient", "paid")).isEqualTo("by row");
    }

    @Test
    void aStepKeepsItsTriesAndArguments() throws IOException {
        open(SOON);
        WorkflowStatus.Call charge = status("retrying").step("r").call();
        assertThat(charge.tries())
                .singleElement()
                .satisfies(one -> assertThat(one.error().orElseThrow()).contains("declined"));
        assertThat(charge.arguments().orElseThrow()).contains("card");
    }

    @Test
    void restoredWorkflowsGoOn() throws IOException {
        restore(SOON);
        // Ends the pause that it takes if it is restored before the workflow that it awaits.
        nodes.run(() -> ann.rpc().retry("follower"));
        assertThat(result("finished").result("r")).hasToString("42");
        expectSignalled();
        expectKeptSignal();
        expectConditions();
    }

    private void expectSignalled() {
        assertThat(status("signalled").info().kind()).contains("shipping");
        assertThat(status("ended").info().kind()).contains("audit");
        assertThat(nodes.call(() -> ann.rpc().result("follower"))).isEmpty();

        assertThat(nodes.call(() -> ann.workflows().signal("signalled", PAID, "now"))).isTrue();

        assertThat(value("signalled", "paid")).isEqualTo("now");
        assertThat(value("signalled", "approved")).isEqualTo("before its turn");
        assertThat(value("follower", "await")).isEqualTo("SUCCEEDED");
    }

    private void expectKeptSignal() {
        Flow unborn = ann.workflows().define("shipping", "unborn");
        unborn.await(PAID, HOUR);
        nodes.run(unborn::start);
        assertThat(value("unborn", "paid")).isEqualTo("kept");
    }

    private void expectConditions() {
        assertThat(status("conditional").step("freight").call().state())
                .isEqualTo(CallState.SKIPPED);
        nodes.run(() -> ann.workflows().signal("conditional", APPROVED, "yes"));
        assertThat(value("conditional", "accept")).isEqualTo("ran");
        assertThat(status("conditional").step("decline").call().state())
                .isEqualTo(CallState.SKIPPED);
    }

    private void relay(String file) throws IOException {
        List<DeferredOperation> row = List.of(DeferredOperation.fromBytes(exported(file)));
        assertThat(nodes.call(() -> ann.transactions().deliver(row))).isEmpty();
    }

    private WorkflowStatus status(String id) {
        return nodes.call(() -> ann.rpc().status(id)).orElseThrow();
    }

    private String value(String id, String step) {
        RpcResult result = result(id);
        assertThat(result.state()).as(id).isEqualTo(WorkflowState.SUCCEEDED);
        return result.result(step).as(String.class);
    }
}
