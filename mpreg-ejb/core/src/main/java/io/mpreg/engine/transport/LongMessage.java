package io.mpreg.engine.transport;

import io.mpreg.wire.bin.BinaryWriter;
import io.mpreg.wire.bin.PartCodec;
import io.mpreg.wire.json.JsonWriter;
import org.jspecify.annotations.Nullable;

/**
 * A message that is sent in parts. The first write encodes the whole message, and each write emits
 * the next part.
 *
 * <p><b>Threads.</b> Used by the sending thread; {@link #isFinished} by any thread.
 */
final class LongMessage implements Outgoing {

    private final Outgoing message;
    private final long transfer;
    private final int size;
    private final int packFrom;
    private @Nullable BinaryWriter whole;
    private int at = 1;
    private volatile boolean over;
    private boolean completed;

    /** Wraps a message, which is compressed if it has at least {@code packFrom} bytes. */
    LongMessage(Outgoing message, long transfer, int packFrom) {
        this.packFrom = packFrom;
        this.message = message;
        this.transfer = transfer;
        this.size = message.size();
    }

    /** Returns the estimated size of the whole message. */
    int whole() {
        return size;
    }

    boolean isFinished() {
        return over;
    }

    /** Returns the size of one part. */
    @Override
    public int size() {
        return PartCodec.MAX_PART_BYTES;
    }

    @Override
    public boolean isWanted() {
        // Once the first part is sent, the others must follow.
        if (whole == null && !message.isWanted()) {
            over = true;
        }
        return !over;
    }

    @Override
    public void write(JsonWriter out) {
        message.write(out);
        over = true;
    }

    @Override
    public void write(BinaryWriter out) {
        BinaryWriter all = whole;
        if (all == null) {
            all = new BinaryWriter();
            message.write(all);
            BinaryFraming.pack(all, 1, packFrom);
            whole = all;
        }
        at = PartCodec.part(out, transfer, all.array(), 1, all.size(), at);
        over = at == all.size();
    }

    @Override
    public void completed() {
        if (over && !completed) {
            completed = true;
            message.completed();
        }
    }
}
