package io.mpreg.wire.rpc;

import io.mpreg.api.Ulid;
import io.mpreg.api.workflow.WorkflowState;
import io.mpreg.wire.Sha256;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.transaction.RepeatIds;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * The id of a workflow's end, by which an inbox recognises a second message for {@code onEnd}. A
 * workflow ends twice if a recovery or a restore has lacked its first end, and each of those
 * messages has an id of its own.
 */
public final class EndIds {

    private EndIds() {}

    /**
     * Returns the value of {@link RepeatIds#HEADER}.
     *
     * @param run the id of the workflow's start
     */
    public static String header(Ulid message, String workflow, String run, WorkflowState state) {
        ByteBuffer digest =
                ByteBuffer.wrap(
                        Sha256.digest()
                                .digest(Json.write(List.of(workflow, run, effect(state).name()))));
        return RepeatIds.header(message, new Ulid(digest.getLong(), digest.getLong()));
    }

    /** Returns whether two ends of one workflow contradict each other. */
    public static boolean differ(WorkflowState one, WorkflowState other) {
        return effect(one) != effect(other);
    }

    /* The side that lacks a cancellation only finds that the steps are undone. */
    private static WorkflowState effect(WorkflowState state) {
        return state == WorkflowState.CANCELLED ? WorkflowState.COMPENSATED : state;
    }
}
