package io.mpreg.ledger;

import io.mpreg.api.MpregClient;
import io.mpreg.api.workflow.Decision;
import io.mpreg.api.workflow.WorkflowStatus;
import io.mpreg.ledger.app.Kind;
import io.mpreg.ledger.app.Saga;
import java.util.List;

/** The person who gives verdicts, and only for steps of which MPREG cannot know the truth. */
record SagaOperator(MpregClient client, MockPartners partners) {

    void attend(Saga saga) {
        List<WorkflowStatus.Step> steps =
                client.rpc()
                        .status(saga.workflow())
                        .filter(status -> status.info().stuck())
                        .map(WorkflowStatus::steps)
                        .orElse(List.of());
        for (int i = 0; i < steps.size(); i++) {
            Saga.Part part = saga.parts().get(i);
            String step = steps.get(i).name();
            if (saga.plot() != Saga.Plot.NONE
                    && mayNeedVerdict(part)
                    && client.rpc()
                            .report(saga.workflow())
                            .orElseThrow()
                            .awaitsVerdict()
                            .contains(step)) {
                // MPREG must have found a row by itself, so a step that writes one is never called
                // done.
                boolean done =
                        part.action() == Saga.Action.ORDER
                                && partners.wasNotified(Kind.STEP, part.entry());
                client.rpc()
                        .decide(
                                saga.workflow(),
                                done ? Decision.done(step, part.entry()) : Decision.notDone(step));
            }
        }
    }

    private static boolean mayNeedVerdict(Saga.Part part) {
        return !part.hasUndo()
                && part.action().trace != Saga.Trace.NONE
                && part.action() != Saga.Action.WRITE_DECLARED;
    }

    String describe(Saga saga) {
        return saga
                + " is "
                + client.rpc().status(saga.workflow()).map(Object::toString).orElse("unknown");
    }
}
