package io.mpreg.engine.rpc.peer;

import io.mpreg.api.workflow.WorkflowState;
import io.mpreg.wire.form.Form;
import java.util.Optional;

/**
 * The place that a workflow has reached. Its store knows it without reading a record.
 *
 * @param digest the first 64 bits of its digest
 * @param round the first round that is not final; 0 without stages, and after the end
 * @param awaitedParent the id of its parent, if it is a child whose steps are done
 * @param carried the {@linkplain io.mpreg.wire.trace.CarriedValues#text text} of its values
 */
public record WorkflowPosition(
        WorkflowState state,
        long digest,
        int round,
        Optional<String> awaitedParent,
        String carried) {

    public static final Form<WorkflowPosition> FORM =
            Form.builder(WorkflowPosition.class)
                    .preset("carried", "")
                    .omitPreset("carried")
                    .build();

    /** Returns whether nothing of a round will run or be undone any more. */
    public boolean hasFinished(int earlier) {
        return state.isFinal() || round > earlier;
    }
}
