package io.mpreg.engine.backup;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.zip.CRC32C;

/**
 * Writes a backup. Each checksum covers the one before it, so no block can be left out or change
 * its place. Used by one thread.
 */
public final class BackupWriter {
    static final byte[] MAGIC = "MPREGBAK".getBytes(StandardCharsets.US_ASCII);
    static final int VERSION = 1;
    static final int HEAD_BYTES = 1 + 2 * Integer.BYTES;

    private final OutputStream out;
    private int last;

    /** Writes the header. */
    public BackupWriter(OutputStream out) throws IOException {
        this.out = out;
        checked(
                ByteBuffer.allocate(MAGIC.length + Integer.BYTES)
                        .put(MAGIC)
                        .putInt(VERSION)
                        .array());
    }

    public void write(BackupBlock block) throws IOException {
        checked(
                ByteBuffer.allocate(HEAD_BYTES)
                        .put(block.kind().letter)
                        .putInt(block.count())
                        .putInt(block.body().length)
                        .array());
        checked(block.body());
    }

    private void checked(byte[] bytes) throws IOException {
        last = checksum(last, bytes);
        out.write(bytes);
        out.write(bytes(last));
    }

    static int checksum(int before, byte[] bytes) {
        CRC32C sum = new CRC32C();
        sum.update(bytes(before));
        sum.update(bytes);
        return (int) sum.getValue();
    }

    private static byte[] bytes(int value) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(value).array();
    }
}
