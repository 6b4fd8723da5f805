package io.mpreg.engine.journal.stream;

import io.mpreg.engine.journal.stream.SparseIndex.Place;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * A walk over the records of one file, which reads a block at a time.
 *
 * <p><b>Threads.</b> Not thread-safe.
 */
final class RecordScanner implements AutoCloseable {

    private static final int LEAST_READ = 4 << 10;

    private final StreamFile file;
    private final BlockPool pool;
    private final ByteBuffer block;

    /** The bytes that were read last: the block, or a buffer for one larger record. */
    private ByteBuffer window;

    private long windowFrom;
    private int windowBytes;
    private int nextRead;
    private long offset;
    private long position;
    private int length;
    private long time;

    /**
     * Begins a walk.
     *
     * @param expectedBytes the size of the first read; each further one is twice as large
     */
    RecordScanner(StreamFile file, BlockPool pool, Place start, long expectedBytes) {
        this.file = file;
        this.pool = pool;
        this.block = pool.take();
        this.window = block;
        this.nextRead = (int) Math.max(LEAST_READ, Math.min(BlockPool.BLOCK, expectedBytes));
        this.offset = start.offset();
        this.position = start.position();
    }

    /** Returns the offset of the current record. */
    long offset() {
        return offset;
    }

    long position() {
        return position;
    }

    /** Reads the head of the current record; false at the end of the file and at damage. */
    boolean readHead() throws IOException {
        if (!load(StreamRecordFormat.HEAD)
                || !StreamRecordFormat.hasValidHead(window, at())
                || StreamRecordFormat.offset(window, at()) != offset) {
            return false;
        }
        length = StreamRecordFormat.length(window, at());
        time = StreamRecordFormat.time(window, at());
        return position + length <= file.size();
    }

    /** Reads the rest of a record with a valid head; false if it is damaged. */
    boolean readContent() throws IOException {
        return load(length) && StreamRecordFormat.hasValidContent(window, at());
    }

    int length() {
        return length;
    }

    long time() {
        return time;
    }

    ByteBuffer header() {
        return StreamRecordFormat.header(window, at());
    }

    ByteBuffer body() {
        return StreamRecordFormat.body(window, at());
    }

    /** Returns the whole record as it is stored. */
    ByteBuffer stored() {
        return window.slice(at(), length);
    }

    /** Steps over a record with a valid head. */
    void advance() {
        offset++;
        position += length;
    }

    void jump(Place place) {
        offset = place.offset();
        position = place.position();
    }

    @Override
    public void close() {
        pool.give(block);
    }

    private int at() {
        return (int) (position - windowFrom);
    }

    private boolean load(int bytes) throws IOException {
        if (position >= windowFrom && position + bytes <= windowFrom + windowBytes) {
            return true;
        }
        window = bytes <= block.capacity() ? block : ByteBuffer.allocate(bytes);
        windowFrom = position;
        windowBytes = 0;
        int wanted = Math.max(bytes, nextRead);
        nextRead = Math.min(block.capacity(), 2 * nextRead);
        // The JDK keeps a native buffer as large as the largest read for each thread.
        while (windowBytes < wanted) {
            int part = Math.min(block.capacity(), wanted - windowBytes);
            int read = file.read(window.slice(windowBytes, part), position + windowBytes);
            windowBytes += read;
            if (read < part) {
                break;
            }
        }
        return windowBytes >= bytes;
    }
}
