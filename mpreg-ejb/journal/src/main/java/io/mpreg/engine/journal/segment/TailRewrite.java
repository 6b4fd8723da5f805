package io.mpreg.engine.journal.segment;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Rewrites the end of the log when it may exist only in the page cache.
 *
 * <p>After a failed force the operating system keeps the unwritten pages but marks them clean. They
 * stay readable, and another force skips them. Only another write brings them to disk.
 */
public final class TailRewrite {

    private static final int CHUNK = 1 << 18;

    private TailRewrite() {}

    /** Verifies and rewrites a range of whole records. The caller forces the segment. */
    public static void writeAgain(Segment segment, int from, int to) throws IOException {
        SegmentReader reader = new SegmentReader(segment, SegmentReader.buffer(segment.capacity));
        for (int at = from; at < to; ) {
            if (!reader.seek(at)) {
                throw new IOException("the record at " + at + " was lost by a failed force");
            }
            at += reader.size();
        }
        copyOver(segment, from, to);
    }

    /** Rewrites a range that is already verified. */
    public static void copyOver(Segment segment, int from, int to) throws IOException {
        ByteBuffer chunk = ByteBuffer.allocateDirect(Math.max(1, Math.min(CHUNK, to - from)));
        for (int at = from; at < to; at += chunk.limit()) {
            chunk.clear().limit(Math.min(chunk.capacity(), to - at));
            segment.file.read(chunk, at);
            segment.file.write(chunk.flip(), at);
        }
    }
}
