package io.mpreg.engine.queue.live;

import io.mpreg.api.stream.StreamMessage;
import io.mpreg.engine.queue.spi.MessageContent;
import io.mpreg.engine.queue.spi.StoredHead;
import io.mpreg.engine.queue.spi.StreamStore;
import io.mpreg.engine.queue.spi.client.PageSink;
import io.mpreg.wire.bin.BlockWriter;
import io.mpreg.wire.bin.PartCodec;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * Writes a page as blocks, and passes each on when it is full. So the client decodes one while the
 * node reads the next.
 *
 * <p><b>Threads.</b> Thread-safe, because a read may go on after its caller has given up.
 */
public final class PageBlocks implements StreamStore.RecordSink, AutoCloseable {

    /** The size from which a block is full. */
    public static final int BLOCK_BYTES = 128 << 10;

    private final BlockWriters writers;
    private final PageSink sink;

    // Guarded by this.
    private final BlockWriter out;
    private boolean closed;

    /** True if the present block could not be passed on, and so takes the rest of the page. */
    private boolean isLast;

    public PageBlocks(QueueContext shared, PageSink sink) {
        this.writers = shared.blockWriters;
        this.sink = sink;
        this.out = writers.take();
        out.beginPage(sink.requestId());
    }

    @Override
    public synchronized void record(
            long offset, StoredHead head, MessageContent envelope, ByteBuffer payload) {
        if (begins()) {
            out.head(offset, head.id(), head.sentAt(), head.terms().priority(), Optional.empty());
            out.content(
                    envelope.topic(),
                    envelope.headers(),
                    envelope.payload().contentType(),
                    payload);
        }
    }

    /** Adds a message that has come from another node. */
    public synchronized void add(StreamMessage one) {
        if (begins()) {
            long sentAt = one.timestamp().toEpochMilli();
            out.head(one.offset(), one.messageId(), sentAt, one.priority(), Optional.empty());
            out.content(
                    one.topic(),
                    one.headers(),
                    one.payload().contentType(),
                    ByteBuffer.wrap(one.payload().bytes()));
        }
    }

    /** Ends the page, and returns the frame of its last block. */
    public synchronized byte[] end(long next, boolean adjusted) {
        return out.endPage(next, adjusted);
    }

    /** Prepares the block for a message; returns false if the page is over. */
    private boolean begins() {
        if (closed) {
            return false;
        }
        if (out.size() >= BLOCK_BYTES && !isLast) {
            isLast =
                    out.size() >= PartCodec.SPLIT_THRESHOLD
                            || !sink.earlier().test(out.blockOfPage());
            if (!isLast) {
                out.beginPage(sink.requestId());
            }
        }
        return true;
    }

    @Override
    public synchronized void close() {
        closed = true;
        writers.give(out);
    }
}
