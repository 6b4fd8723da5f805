package io.mpreg.engine.journal.log;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregStorageException;
import io.mpreg.engine.journal.spi.JournalState;
import org.jspecify.annotations.Nullable;

/**
 * The reasons why a journal takes no records: a failure, which is for good, and want of space,
 * which passes.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads. The log sets it, and wakes those who
 * wait for room then.
 */
final class JournalCondition {

    private volatile boolean closed;
    private volatile @Nullable MpregStorageException failure;
    private volatile @Nullable MpregStorageException full;
    private volatile @Nullable MpregStorageException blocked;

    /** Why records and releases are refused for good; the first reason counts. */
    synchronized MpregStorageException fail(MpregStorageException cause) {
        MpregStorageException first = failure == null ? cause : failure;
        failure = first;
        return first;
    }

    @Nullable MpregStorageException failure() {
        return failure;
    }

    /** Says why no segment can be added; null when it can. */
    void full(@Nullable MpregStorageException why) {
        full = why;
    }

    @Nullable MpregStorageException full() {
        return full;
    }

    /** Says why what waits cannot be written at present; null when it can. */
    void blocked(@Nullable MpregStorageException why) {
        blocked = why;
    }

    @Nullable MpregStorageException blocked() {
        return blocked;
    }

    /** Notes the end; false if that was done before. */
    synchronized boolean close() {
        boolean first = !closed;
        closed = true;
        return first;
    }

    boolean isClosed() {
        return closed;
    }

    JournalState state() {
        MpregStorageException reason = reason();
        if (closed) {
            return JournalState.CLOSED;
        }
        if (reason == null) {
            return JournalState.OK;
        }
        return reason.code() == ErrorCode.STORAGE_FULL ? JournalState.FULL : JournalState.FAILED;
    }

    /** What, where, what to do; empty if all is well. */
    String text() {
        MpregStorageException reason = reason();
        return reason == null || reason.getMessage() == null ? "" : reason.getMessage();
    }

    private @Nullable MpregStorageException reason() {
        MpregStorageException first = failure != null ? failure : blocked;
        return first != null ? first : full;
    }
}
