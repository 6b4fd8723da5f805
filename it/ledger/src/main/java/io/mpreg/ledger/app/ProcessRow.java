package io.mpreg.ledger.app;

/**
 * A row of the table {@code process_rows}.
 *
 * @param seq its place in the order of all inserts
 * @param slot that of its task, or else 0
 */
public record ProcessRow(long seq, Event event, long process, int stage, int slot, int amount) {

    /** The things that a row tells. */
    public enum Event {
        STARTED,
        /** A task has run. The amount is its result. */
        STEP,
        UNDO,
        /** The planning step at the end of a stage has run. The amount is its decision. */
        PLAN,
        /** A stage has used a signal. The amount is the stage for which that was sent. */
        SIGNAL,
        /** The node has said that the process has no wait for a signal. */
        SIGNAL_REFUSED,
        /** A cancellation is about to be tried. */
        CANCELLING,
        /** It is confirmed. The stage is that whose planning step was held meanwhile, or 0. */
        CANCELLED,
        /** The amount is the ordinal of the final state. */
        ENDED
    }
}
