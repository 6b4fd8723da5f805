package io.mpreg.engine.queue.store;

import io.mpreg.engine.journal.stream.StreamLog;
import io.mpreg.engine.queue.spi.MessageContent;
import io.mpreg.engine.queue.spi.StoredHead;
import io.mpreg.engine.queue.spi.StreamStore;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Decodes the records of one read of a stream. Neighbours mostly have the same topic, headers and
 * content type, and then share one envelope.
 *
 * <p><b>Threads.</b> Not thread-safe.
 */
final class RecordDecoder implements StreamLog.Sink {

    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

    private final int queue;
    private final long clockOffset;
    private final StreamStore.RecordSink sink;

    // The last envelope, and what it was decoded from.
    private @Nullable MessageContent envelope;
    private ByteBuffer stored = NOTHING;
    private boolean rolesVerified;

    /** See {@link RetainedMessages} for the numbers. */
    RecordDecoder(int queue, long clockOffset, StreamStore.RecordSink sink) {
        this.queue = queue;
        this.clockOffset = clockOffset;
        this.sink = sink;
    }

    @Override
    public void record(long offset, long time, ByteBuffer header, ByteBuffer body) {
        int start = header.position();
        MessageRecord.ParsedHead parsed = MessageRecord.head(header);
        MessageContent known = envelope;
        if (known == null
                || parsed.rolesVerified() != rolesVerified
                || header.mismatch(stored) >= 0) {
            byte[] rest = new byte[header.remaining()];
            header.get(rest);
            stored = ByteBuffer.wrap(rest);
            rolesVerified = parsed.rolesVerified();
            known = MessageRecord.content(header.position(start), NOTHING.duplicate());
            envelope = known;
        }
        sink.record(offset, asOfThisNode(parsed.head()), known, body);
    }

    private StoredHead asOfThisNode(StoredHead found) {
        StoredHead head =
                found.queue() == queue
                        ? found
                        : new StoredHead(
                                queue, found.id(), found.sentAt(), found.terms(), found.groups());
        return clockOffset == 0 ? head : ClockCorrection.earlier(head, clockOffset);
    }
}
