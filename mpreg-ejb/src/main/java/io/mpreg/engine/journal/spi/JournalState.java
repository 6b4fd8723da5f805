package io.mpreg.engine.journal.spi;

/** What a journal can do. */
public enum JournalState {
    /** Everything. */
    OK,
    /** The disk is full: it releases and reads, takes no new records, and goes on by itself. */
    FULL,
    /**
     * A write or force failed, or its files were deleted: it reads only, until it is opened again.
     * Or no further file can be made, for another reason than space: then it goes on by itself.
     */
    FAILED,
    /** It was closed. */
    CLOSED
}
