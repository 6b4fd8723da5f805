package io.mpreg.engine.rpc.peer;

import io.mpreg.wire.form.Form;

/**
 * A workflow as its node describes it to the stores that may have the same id.
 *
 * @param identity its digest and its owner, which a repeated start shares
 * @param progress a measure of its course that only grows
 */
public record WorkflowCopy(String id, String node, String identity, long progress) {
    public static final Form<WorkflowCopy> FORM = Form.builder(WorkflowCopy.class).build();

    /** The progress of a copy whose undo has begun, which must not be left half done. */
    public static final long STOPPING = 1L << 50;

    public static final long ENDED = 2 * STOPPING;

    /** The answers of a store. Their names are part of the protocol. */
    public enum Rival {
        /** It does not have the id, or has dropped its copy. */
        NONE,
        /** It keeps its copy, so that of the asking node has to go. */
        STAYS,
        /** It has another workflow with the id. */
        DIFFERENT
    }

    /**
     * Returns the progress of a running copy. Steps can be repeated, but signals and events cannot.
     */
    public static long progressOf(long arrivals, int endedSteps) {
        return (arrivals << 20) + endedSteps;
    }
}
