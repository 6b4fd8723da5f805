package io.mpreg.wire.bin;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregLimitException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reassembles long messages from their parts, within limits. Memory grows with the bytes received,
 * not with the size announced.
 *
 * <p><b>Threads.</b> Not thread-safe.
 */
public final class PartAssembler {

    private static final int MAX_TRANSFERS = 4;

    private final long maxBytes;
    private final long maxTogether;
    private final Map<Long, Transfer> transfers = new HashMap<>();
    private long announced;

    /**
     * Creates an assembler.
     *
     * @param maxBytes the size limit of all messages in flight together
     */
    public PartAssembler(long maxBytes) {
        this(maxBytes, maxBytes);
    }

    /**
     * Creates an assembler.
     *
     * @param maxBytes the size limit of one message
     * @param maxTogether the size limit of all messages in flight together
     */
    public PartAssembler(long maxBytes, long maxTogether) {
        this.maxBytes = maxBytes;
        this.maxTogether = maxTogether;
    }

    /** One message in flight. */
    private static final class Transfer {
        private final int total;
        private byte[] frame;
        private int at = 1;

        Transfer(int total) {
            this.total = total;
            this.frame = new byte[1 + Math.min(total, PartCodec.MAX_PART_BYTES)];
            frame[0] = MessageType.VERSION;
        }

        void add(byte[] bytes) {
            if (frame.length - at < bytes.length) {
                long wanted = Math.max((long) frame.length << 1, (long) at + bytes.length);
                frame = Arrays.copyOf(frame, (int) Math.min(wanted, 1L + total));
            }
            System.arraycopy(bytes, 0, frame, at, bytes.length);
            at += bytes.length;
        }
    }

    /**
     * Adds a part. Parts of a refused message are ignored.
     *
     * @return a frame with the whole message after its last part, otherwise null
     * @throws BinaryException if the part does not match the earlier parts
     * @throws MpregException at a first part, if the message is too large or too many are in flight
     */
    public byte @Nullable [] take(PartCodec.Part part) {
        Transfer transfer = part.first() ? begin(part) : transfers.get(part.transfer());
        if (transfer == null) {
            return null;
        }
        if (part.bytes().length > transfer.total + 1 - transfer.at) {
            end(part.transfer());
            throw new BinaryException("the parts of a message have more bytes than announced");
        }
        transfer.add(part.bytes());
        if (!part.last()) {
            return null;
        }
        end(part.transfer());
        if (transfer.at != transfer.total + 1) {
            throw new BinaryException("the parts of a message have fewer bytes than announced");
        }
        return transfer.frame;
    }

    private Transfer begin(PartCodec.Part part) {
        if (part.total() > maxBytes) {
            throw MpregException.of(
                    ErrorCode.PAYLOAD_TOO_LARGE,
                    "the message has "
                            + part.total()
                            + " bytes, at most "
                            + maxBytes
                            + " are allowed (mpreg.transport.max-payload, mpreg.transport.max-frame)",
                    Map.of("limit", maxBytes, "bytes", part.total()));
        }
        if (transfers.containsKey(part.transfer())) {
            throw new BinaryException("transfer " + part.transfer() + " begins twice");
        }
        if (transfers.size() >= MAX_TRANSFERS) {
            throw MpregLimitException.of(
                    MAX_TRANSFERS + " long messages are in flight on this connection",
                    MAX_TRANSFERS);
        }
        if (announced + part.total() > maxTogether) {
            throw MpregLimitException.of(
                    "the long messages in flight on this connection have more than "
                            + maxTogether
                            + " bytes together",
                    maxTogether);
        }
        Transfer transfer = new Transfer((int) part.total());
        transfers.put(part.transfer(), transfer);
        announced += part.total();
        return transfer;
    }

    private void end(long id) {
        Transfer ended = transfers.remove(id);
        if (ended != null) {
            announced -= ended.total;
        }
    }

    /** Returns the announced size of the messages in flight, in bytes. */
    public long announced() {
        return announced;
    }

    /** Returns the bytes held for messages in flight. */
    long allocatedBytes() {
        long held = 0;
        for (Transfer transfer : transfers.values()) {
            held += transfer.frame.length;
        }
        return held;
    }
}
