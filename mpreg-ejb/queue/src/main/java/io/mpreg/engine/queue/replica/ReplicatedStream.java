package io.mpreg.engine.queue.replica;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.queue.Durability;
import io.mpreg.engine.journal.stream.StreamLog;
import io.mpreg.engine.queue.spi.QueueStore.Progress;
import io.mpreg.engine.queue.spi.StoredMark;
import io.mpreg.engine.queue.spi.StoredMessage;
import io.mpreg.engine.queue.store.RetainedMessages;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The store of a stream during one leadership. It reads the leader's stream log, which holds
 * committed messages only, and its writes are commands for all replicas.
 *
 * <p><b>Threads.</b> Thread-safe. Results are reported on the replica's thread.
 */
final class ReplicatedStream extends RetainedMessages {
    private final int queue;
    private final PendingEntries entries;
    private final DamageBypass reader;
    private volatile boolean dropped;

    ReplicatedStream(
            StreamLog log, int queue, PendingEntries entries, DamageBypass.Replicas others) {
        super(log, queue, entries.clockOffset);
        this.queue = queue;
        this.entries = entries;
        this.reader = new DamageBypass(log, others);
    }

    /** Returns the failure of an operation on a stream that is gone. */
    static MpregException deleted() {
        return MpregException.of(ErrorCode.NOT_FOUND, "the stream has been deleted");
    }

    /** Refuses appends and reads from now on. */
    void dropped() {
        dropped = true;
    }

    @Override
    public void append(
            StoredMessage message,
            List<StoredMark> marks,
            Durability level,
            Progress progress,
            boolean drive) {
        checkPresent();
        entries.append(message, marks, progress);
    }

    @Override
    protected long records(long from, int maxRecords, int maxBytes, StreamLog.Sink sink) {
        checkPresent();
        return reader.read(from, maxRecords, maxBytes, sink);
    }

    @Override
    protected long recordAt(long time) {
        return reader.offsetAt(time);
    }

    private void checkPresent() {
        if (dropped) {
            throw deleted();
        }
    }

    @Override
    public void trim(long first, Progress progress) {
        entries.write(false, progress, batch -> batch.trim(queue, first));
    }

    @Override
    public void restartAt(long next, Progress progress) {
        entries.write(false, progress, batch -> batch.restart(queue, next));
    }

    @Override
    public void putCursor(int bit, byte @Nullable [] state, Durability level, Progress progress) {
        entries.cursor(queue, bit, state, progress);
    }
}
