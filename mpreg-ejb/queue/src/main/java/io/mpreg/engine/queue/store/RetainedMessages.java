package io.mpreg.engine.queue.store;

import io.mpreg.api.queue.QueueSettings;
import io.mpreg.engine.journal.stream.StreamLog;
import io.mpreg.engine.queue.spi.StreamStore;
import io.mpreg.engine.time.Deadlines;
import java.util.List;

/**
 * The reading half of a {@link StreamStore} on a {@link StreamLog}, which every store shares.
 *
 * <p>A record of the log has the header of {@link RecordFormats#header}, the payload as its body,
 * and the send time of that header as its time.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public abstract class RetainedMessages implements StreamStore {
    private final StreamLog log;
    private final int queue;
    private final long clockOffset;

    /**
     * Reads from a log.
     *
     * @param queue the queue's number here; a log from another node has another in its records
     * @param clockOffset the milliseconds by which the times in the log are ahead of this node
     */
    protected RetainedMessages(StreamLog log, int queue, long clockOffset) {
        this.log = log;
        this.queue = queue;
        this.clockOffset = clockOffset;
    }

    /** Sizes the files of a log for the retention of a stream. */
    public static void limits(StreamLog log, QueueSettings settings) {
        log.limits(retainMs(settings), retainBytes(settings));
    }

    @Override
    public long first() {
        return log.first();
    }

    @Override
    public long next() {
        return log.next();
    }

    @Override
    public long bytes() {
        return log.bytes();
    }

    @Override
    public List<String> damaged() {
        return log.damaged();
    }

    @Override
    public long scan(long from, int maxRecords, int maxBytes, RecordSink sink) {
        return records(from, maxRecords, maxBytes, new RecordDecoder(queue, clockOffset, sink));
    }

    /** Reads the records of messages, as {@link StreamLog#read} does. */
    protected long records(long from, int maxRecords, int maxBytes, StreamLog.Sink sink) {
        return log.read(from, maxRecords, maxBytes, sink);
    }

    @Override
    public long offsetAt(long time) {
        long shifted = time + clockOffset;
        boolean overflows = (clockOffset > 0) != (shifted > time);
        return recordAt(overflows ? time : shifted);
    }

    /** Finds a record by the time in the log, as {@link StreamLog#offsetAt} does. */
    protected long recordAt(long time) {
        return log.offsetAt(time);
    }

    @Override
    public long firstToKeep(long now, QueueSettings settings) {
        return log.firstToKeep(now + clockOffset, retainMs(settings), retainBytes(settings));
    }

    private static long retainMs(QueueSettings settings) {
        return settings.retainTime().map(Deadlines::millis).orElse(Long.MAX_VALUE);
    }

    private static long retainBytes(QueueSettings settings) {
        return settings.retainBytes().orElse(Long.MAX_VALUE);
    }
}
