package io.mpreg.engine.journal.spi;

/** The operating state of a journal. */
public enum JournalState {
    /** All operations work. */
    OK,
    /** The disk is full. Releases and reads work; appends resume when there is space. */
    FULL,
    /**
     * A write or force failed, or files were deleted: only reads work until the journal is
     * reopened. Also the state while no segment can be created for a reason other than space, which
     * clears by itself.
     */
    FAILED,
    /** The journal is closed. */
    CLOSED
}
