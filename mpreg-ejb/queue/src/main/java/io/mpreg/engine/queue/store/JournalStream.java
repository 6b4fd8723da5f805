package io.mpreg.engine.queue.store;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.queue.Durability;
import io.mpreg.api.queue.QueueSettings;
import io.mpreg.engine.journal.Journal;
import io.mpreg.engine.journal.stream.StreamLog;
import io.mpreg.engine.queue.spi.QueueStore.Progress;
import io.mpreg.engine.queue.spi.StoredMark;
import io.mpreg.engine.queue.spi.StoredMessage;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One stream of a {@link JournalStore}. A message is written ahead in the journal ({@link
 * PendingAppends}), then retained in the stream's log ({@link CheckpointedLog}).
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class JournalStream extends RetainedMessages {
    final PendingAppends tail;
    final CheckpointedLog files;
    final CursorWriter cursors;

    private final Journal journal;
    private final StreamLog log;

    JournalStream(
            Journal journal,
            StreamLog log,
            int queue,
            PendingAppends tail,
            CheckpointedLog files,
            CursorWriter cursors) {
        super(log, queue, 0);
        this.journal = journal;
        this.tail = tail;
        this.files = files;
        this.cursors = cursors;
        this.log = log;
    }

    void limits(QueueSettings settings) {
        limits(log, settings);
    }

    @Override
    public void append(
            StoredMessage message,
            List<StoredMark> marks,
            Durability level,
            Progress progress,
            boolean drive) {
        files.admit();
        tail.append(tail.prepare(message, marks, 0, level, progress));
        if (drive) {
            journal.drive();
        }
    }

    @Override
    public void trim(long first, Progress progress) {
        files.trim(first, progress);
    }

    @Override
    public void restartAt(long next, Progress progress) {
        tail.restartAt(next);
        log.trim(next);
        files.trim(next, progress);
    }

    @Override
    public void putCursor(int bit, byte @Nullable [] state, Durability level, Progress progress) {
        if (bit < 0
                || (bit > OWN_CURSOR && bit < FIRST_PART)
                || (state != null && state.length > MAX_CURSOR_BYTES)) {
            progress.failed(
                    MpregException.of(
                            ErrorCode.INTERNAL, "cursor " + bit + " is out of range or too large"));
        } else {
            cursors.put(bit, () -> state, level, progress);
        }
    }
}
