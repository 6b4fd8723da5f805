package io.mpreg.engine.consensus.spi;

import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;

/**
 * A record that travels with a log entry and may outlive it. It is written once; snapshots only
 * refer to it.
 *
 * @param summaryLength the number of leading header bytes that every replica keeps on the heap
 */
@SuppressWarnings("ArrayRecordComponent") // Payloads are neither copied nor compared.
public record Attachment(byte[] header, int summaryLength, byte[] body) {
    /** The limit of attachments in one entry. */
    public static final int MAX_PER_ENTRY = 1 << 16;

    /**
     * Returns the reference of an attachment, which is the same on all replicas. References ascend
     * with the log.
     */
    public static long ref(long index, int ordinal) {
        return index * MAX_PER_ENTRY + ordinal;
    }

    public int size() {
        return header.length + body.length;
    }

    public void write(BinaryWriter out) {
        out.sized(header).number(summaryLength).sized(body);
    }

    public static Attachment read(BinaryReader in) {
        return new Attachment(in.sized(), (int) in.number(), in.sized());
    }
}
