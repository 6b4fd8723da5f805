package io.mpreg.engine.queue.backup;

import io.mpreg.engine.queue.spi.StoredCopies;
import io.mpreg.engine.queue.spi.StoredMark;
import io.mpreg.engine.queue.spi.StoredMessage;
import io.mpreg.engine.queue.store.RecordFormats;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * A message in a block of a backup.
 *
 * @param offset its offset if a stream has retained it; otherwise {@link #NO_OFFSET}
 */
public record SavedMessage(long offset, StoredMessage message, StoredCopies copies) {
    static final long NO_OFFSET = -1;

    private static final byte[] FRESH = new byte[0];

    void write(BlockBody out) {
        out.number(offset)
                .message(message)
                .sized(copies.equals(StoredCopies.FRESH) ? FRESH : RecordFormats.bytes(copies));
    }

    public boolean isRetained() {
        return offset != NO_OFFSET;
    }

    /** Reads a block of messages. */
    public static List<SavedMessage> all(byte[] body) {
        List<SavedMessage> all = new ArrayList<>();
        for (ByteBuffer in = ByteBuffer.wrap(body); in.hasRemaining(); ) {
            long offset = in.getLong();
            StoredMessage message = BlockBody.message(in);
            byte[] state = BlockBody.sized(in);
            all.add(
                    new SavedMessage(
                            offset,
                            message,
                            state.length == 0 ? StoredCopies.FRESH : RecordFormats.copies(state)));
        }
        return all;
    }

    /** Reads a block of deduplication keys. */
    public static List<StoredMark> marks(byte[] body) {
        List<StoredMark> all = new ArrayList<>();
        for (ByteBuffer in = ByteBuffer.wrap(body); in.hasRemaining(); ) {
            all.add(RecordFormats.mark(BlockBody.sized(in)));
        }
        return all;
    }
}
