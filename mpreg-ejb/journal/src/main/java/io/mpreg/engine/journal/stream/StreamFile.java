package io.mpreg.engine.journal.stream;

import io.mpreg.engine.journal.disk.DiskFile;
import io.mpreg.engine.journal.disk.DiskTree;
import io.mpreg.engine.journal.disk.MissingFileException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One file of records. Its bytes are those that were written, followed by those that still wait on
 * the heap; a reader sees no difference.
 *
 * <p><b>Threads.</b> One thread at a time adds, one writes and one forces; any number read. No I/O
 * happens under its monitor.
 */
final class StreamFile {

    /** The offset of the first record. */
    final long base;

    /** A time that no record of an earlier file exceeds. */
    final long timeBefore;

    final DiskTree disk;

    private final OpenFiles descriptors;
    private List<byte[]> waiting = List.of();

    /** The position of the first waiting piece, which may be written in part. */
    private long waitingFrom;

    private volatile long size;
    private volatile long written;
    private volatile boolean exists;
    private volatile boolean dropped;
    private volatile long forced;
    private volatile @Nullable SparseIndex growingIndex;

    /** Describes a file that is on the disk and forced. */
    StreamFile(DiskTree disk, OpenFiles descriptors, long base, long timeBefore, long size) {
        this.disk = disk;
        this.descriptors = descriptors;
        this.base = base;
        this.timeBefore = timeBefore;
        this.size = size;
        this.written = size;
        this.waitingFrom = size;
        this.forced = size;
        this.exists = true;
    }

    /** Begins a file that its first write creates. */
    static StreamFile begin(DiskTree disk, OpenFiles descriptors, long base, long timeBefore) {
        StreamFile file = new StreamFile(disk, descriptors, base, timeBefore, 0);
        file.exists = false;
        file.growingIndex = new SparseIndex(base);
        file.add(StreamFileFormat.table(StreamFileFormat.RECORDS_MAGIC, base, timeBefore));
        return file;
    }

    String name() {
        return StreamFileFormat.name(base, StreamFileFormat.RECORDS);
    }

    String indexName() {
        return StreamFileFormat.name(base, StreamFileFormat.INDEX);
    }

    long size() {
        return size;
    }

    long recordBytes() {
        return Math.max(0, size - StreamFileFormat.HEADER);
    }

    /** Returns the index while it is on the heap: until the file is finished and forced. */
    @Nullable SparseIndex growingIndex() {
        return growingIndex;
    }

    void growingIndex(@Nullable SparseIndex index) {
        growingIndex = index;
    }

    synchronized void add(byte[] piece) {
        if (waiting.isEmpty()) {
            waiting = new ArrayList<>();
        }
        waiting.add(piece);
        size += piece.length;
    }

    boolean hasUnwritten() {
        return written < size;
    }

    /** Returns whether the file has left its log, so that missing bytes are no damage. */
    boolean isDropped() {
        return dropped;
    }

    /** Takes the file out of its log, and forgets the bytes that wait. */
    synchronized void drop() {
        dropped = true;
        waiting = List.of();
    }

    /** Fills a buffer from its start to its limit; returns fewer bytes where the file ends. */
    int read(ByteBuffer into, long position) throws IOException {
        int onDisk;
        int total;
        synchronized (this) {
            onDisk = (int) Math.max(0, Math.min(into.limit(), written - position));
            total = onDisk + copyWaiting(into, onDisk, position + onDisk);
        }
        if (onDisk == 0) {
            return total;
        }
        try (OpenFiles.Lease lease = lease()) {
            int read = lease.file.read(into.slice(0, onDisk), position);
            return read < onDisk ? read : total;
        } catch (NoSuchFileException e) {
            return 0;
        } finally {
            if (dropped) {
                close();
            }
        }
    }

    /** Opens the file, and creates it the first time. A failure changes nothing. */
    OpenFiles.Lease lease() throws IOException {
        return descriptors.lease(this, this::open);
    }

    /** Writes the bytes that wait now. After a failure the rest still waits. */
    void write(DiskFile file, ByteBuffer block) throws IOException {
        for (long end = size; written < end; ) {
            int bytes = copyWaiting(block.clear(), 0, written);
            if (bytes == 0) {
                return;
            }
            file.write(block.limit(bytes), written);
            advance(bytes);
        }
    }

    /** Writes the bytes from a position on again, so that the next force covers them. */
    void writeAgain(long from, ByteBuffer block) throws IOException {
        try (OpenFiles.Lease lease = lease()) {
            for (long at = from; at < size; at += block.capacity()) {
                lease.file.read(block.clear(), at);
                lease.file.write(block.flip(), at);
                forced = from;
            }
        }
    }

    boolean hasUnforced() {
        return forced < written;
    }

    /** Forces the written bytes. */
    void force(DiskFile file) throws IOException {
        long reached = written;
        file.force();
        if (!disk.holds(name(), file)) {
            throw new MissingFileException(name());
        }
        forced = reached;
    }

    /** Gives up the descriptor. */
    void close() {
        descriptors.forget(this);
    }

    void delete() throws IOException {
        close();
        disk.delete(name());
        disk.delete(indexName());
    }

    private DiskFile open() throws IOException {
        DiskFile file = exists ? disk.open(name()) : disk.create(name());
        exists = true;
        return file;
    }

    private synchronized int copyWaiting(ByteBuffer into, int at, long position) {
        int to = at;
        long skip = position - waitingFrom;
        for (int i = 0; i < waiting.size() && to < into.limit(); i++) {
            byte[] piece = waiting.get(i);
            if (skip < piece.length) {
                int bytes = Math.min(piece.length - (int) skip, into.limit() - to);
                into.put(to, piece, (int) skip, bytes);
                to += bytes;
            }
            skip = Math.max(0, skip - piece.length);
        }
        return to - at;
    }

    private synchronized void advance(int bytes) {
        written += bytes;
        int done = 0;
        while (done < waiting.size() && waitingFrom + waiting.get(done).length <= written) {
            waitingFrom += waiting.get(done++).length;
        }
        if (done == waiting.size()) {
            waiting = List.of();
        } else {
            waiting.subList(0, done).clear();
        }
    }
}
