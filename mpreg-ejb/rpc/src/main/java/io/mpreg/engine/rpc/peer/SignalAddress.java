package io.mpreg.engine.rpc.peer;

/** The workflow for which a signal is meant, and the signal's name. */
public record SignalAddress(String workflow, String name) {
    /** The name under which a cancellation is kept among the signals. No wait can have it. */
    public static final String CANCELLATION = "(cancel)";

    /** The name of the signal with which a parent undoes its child. No wait can have it either. */
    public static final String UNDO = "(undo)";

    /** Returns the address of a workflow's cancellation. */
    public static SignalAddress cancellationOf(String workflow) {
        return new SignalAddress(workflow, CANCELLATION);
    }

    /**
     * Returns the text under which a node tells the others, among its ids, that it keeps such a
     * signal.
     */
    public String asId() {
        return "signal " + name + " " + workflow;
    }
}
