package io.mpreg.engine.journal.log;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregStorageException;
import io.mpreg.engine.journal.spi.JournalState;
import org.jspecify.annotations.Nullable;

/**
 * The reasons why a journal refuses records: a permanent failure or a temporary lack of space.
 *
 * <p><b>Threads.</b> Thread-safe. The append log sets them and then wakes waiting appenders.
 */
final class JournalCondition {

    private volatile boolean closed;
    private volatile @Nullable MpregStorageException failure;
    private volatile @Nullable MpregStorageException full;
    private volatile @Nullable MpregStorageException blocked;

    /** Records a permanent failure and returns the first one. */
    synchronized MpregStorageException fail(MpregStorageException cause) {
        MpregStorageException first = failure == null ? cause : failure;
        failure = first;
        return first;
    }

    @Nullable MpregStorageException failure() {
        return failure;
    }

    /** Sets the reason why no segment can be added; null clears it. */
    void full(@Nullable MpregStorageException why) {
        full = why;
    }

    @Nullable MpregStorageException full() {
        return full;
    }

    /** Sets the reason why pending batches cannot be written; null clears it. */
    void blocked(@Nullable MpregStorageException why) {
        blocked = why;
    }

    @Nullable MpregStorageException blocked() {
        return blocked;
    }

    /** Marks the journal closed; returns false if it already was. */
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

    /** Returns the problem and its remedy, or an empty string. */
    String text() {
        MpregStorageException reason = reason();
        return reason == null || reason.getMessage() == null ? "" : reason.getMessage();
    }

    private @Nullable MpregStorageException reason() {
        MpregStorageException first = failure != null ? failure : blocked;
        return first != null ? first : full;
    }
}
