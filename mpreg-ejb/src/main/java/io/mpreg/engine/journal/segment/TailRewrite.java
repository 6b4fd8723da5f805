package io.mpreg.engine.journal.segment;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * The end of the log, which may be in the cache of the operating system only.
 *
 * <p>When a force fails, the system drops the changes but keeps the pages, and takes them for
 * clean: they can be read, and a further force does nothing for them. Only a further write brings
 * them to the disk.
 */
public final class TailRewrite {

    private static final int CHUNK = 1 << 18;

    private TailRewrite() {}

    /**
     * Writes a part of a segment once more, if it still holds sound records; the caller forces it.
     *
     * @param from where a record begins
     * @param to where the last one ends
     */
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

    /** The same of a part that was read before. */
    public static void copyOver(Segment segment, int from, int to) throws IOException {
        ByteBuffer chunk = ByteBuffer.allocateDirect(Math.max(1, Math.min(CHUNK, to - from)));
        for (int at = from; at < to; at += chunk.limit()) {
            chunk.clear().limit(Math.min(chunk.capacity(), to - at));
            segment.file.read(chunk, at);
            segment.file.write(chunk.flip(), at);
        }
    }
}
