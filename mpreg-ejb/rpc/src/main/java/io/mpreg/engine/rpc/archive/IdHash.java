package io.mpreg.engine.rpc.archive;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.zip.CRC32C;

/**
 * The short form of a workflow's id. Both parts are stored, and sent to other nodes.
 *
 * @param bucket a number below {@link #BUCKETS}
 */
public record IdHash(int bucket, int sum) {
    public static final int BUCKETS = 1_024;

    public static IdHash of(String id) {
        CRC32C sum = new CRC32C();
        sum.update(id.getBytes(StandardCharsets.UTF_8));
        return new IdHash(Math.floorMod(id.hashCode(), BUCKETS), (int) sum.getValue());
    }

    /** Returns the bytes of the sums of a bucket. */
    public static byte[] pack(int[] sums) {
        ByteBuffer bytes = ByteBuffer.allocate(sums.length * Integer.BYTES);
        bytes.asIntBuffer().put(sums);
        return bytes.array();
    }

    /** Returns whether the bytes of its bucket have its sum. */
    public boolean isIn(byte[] sums) {
        for (ByteBuffer in = ByteBuffer.wrap(sums); in.hasRemaining(); ) {
            if (in.getInt() == sum) {
                return true;
            }
        }
        return false;
    }
}
