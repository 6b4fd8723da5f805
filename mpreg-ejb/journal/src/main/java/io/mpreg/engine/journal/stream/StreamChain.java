package io.mpreg.engine.journal.stream;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * The files and bounds of one log as they are in memory, with the rules for ending and dropping a
 * file. There is always a last file, if only an empty one.
 *
 * <p><b>Threads.</b> Thread-safe, except that one thread at a time appends. It does no I/O.
 */
final class StreamChain {

    private static final long MIN_FILE_BYTES = 64 << 10;
    private static final long MAX_FILE_BYTES = 64 << 20;
    private static final long MIN_FILE_MILLIS = 1_000;
    private static final int FILES_PER_RETENTION = 8;

    private final StreamFolder folder;

    /** The files that were trimmed away and are still on the disk. */
    private final List<StreamFile> dropped = new ArrayList<>();

    private List<StreamFile> files;
    private long first;
    private long next;
    private long time;
    private long bytes;
    private long fileBytes = MAX_FILE_BYTES;
    private long fileMillis = Long.MAX_VALUE;
    private boolean closed;

    /** Takes over recovered files, the last of which has its index on the heap. */
    StreamChain(StreamFolder folder, View recovered) {
        this.folder = folder;
        this.files = List.copyOf(recovered.files());
        this.first = recovered.first();
        this.next = recovered.next();
        this.time = recovered.time();
        this.bytes = files.stream().mapToLong(StreamFile::recordBytes).sum();
        dropTrimmed();
    }

    synchronized long first() {
        return first;
    }

    synchronized long next() {
        return next;
    }

    synchronized long time() {
        return time;
    }

    synchronized long bytes() {
        return bytes;
    }

    synchronized View view() {
        checkOpen();
        return new View(files, first, next, time);
    }

    synchronized void limits(long retainMs, long retainBytes) {
        fileBytes = fileBytes(retainBytes);
        fileMillis = Math.max(MIN_FILE_MILLIS, limit(retainMs) / FILES_PER_RETENTION);
    }

    private static long fileBytes(long retainBytes) {
        return Math.max(
                MIN_FILE_BYTES, Math.min(MAX_FILE_BYTES, limit(retainBytes) / FILES_PER_RETENTION));
    }

    /** Takes over the limits of a closed chain. */
    synchronized void limitsOf(StreamChain closed) {
        fileBytes = closed.fileBytes;
        fileMillis = closed.fileMillis;
    }

    /** Adds an encoded record, in a new file if the last one is full. */
    synchronized void add(byte[] record) {
        checkOpen();
        ByteBuffer head = ByteBuffer.wrap(record);
        long offset = StreamRecordFormat.offset(head, 0);
        if (offset != next) {
            throw new IllegalArgumentException("the offset must be " + next + ", was " + offset);
        }
        long at = Math.max(time, StreamRecordFormat.time(head, 0));
        if (last().base < next
                && (last().size() + record.length > fileBytes
                        || at - lastIndex().firstTime(at) >= fileMillis)) {
            beginFile();
        }
        lastIndex().offer(offset, at, last().size(), SparseIndex.spacing(fileBytes));
        last().add(record);
        bytes += record.length;
        time = at;
        next++;
    }

    /** Goes on at a later offset; the offsets before it stay without records. */
    synchronized void skipTo(long offset) {
        checkOpen();
        if (offset > next) {
            next = offset;
            beginFile();
        }
    }

    /** Begins a new file if an offset is in the one that grows. */
    synchronized void endFileOf(long offset) {
        checkOpen();
        if (last().base <= Math.max(offset, first) && last().base < next) {
            beginFile();
        }
    }

    /** Puts a finished file in the place of another, or before the first. */
    synchronized void replace(Optional<StreamFile> old, StreamFile mended) {
        List<StreamFile> changed = new ArrayList<>(files);
        old.ifPresentOrElse(
                file -> changed.set(files.indexOf(file), mended), () -> changed.add(0, mended));
        old.ifPresent(StreamFile::drop);
        files = List.copyOf(changed);
        bytes += mended.recordBytes() - old.map(StreamFile::recordBytes).orElse(0L);
    }

    synchronized void trim(long offset) {
        checkOpen();
        if (offset <= first) {
            return;
        }
        first = offset;
        if (offset >= next) {
            next = offset;
            if (last().base < offset) {
                beginFile();
            }
        }
        dropTrimmed();
    }

    synchronized long firstToKeep(long now, long retainMs, long retainBytes) {
        long oldest = limit(retainMs) == Long.MAX_VALUE ? Long.MIN_VALUE : now - retainMs;
        if (time < oldest) {
            return next;
        }
        long keep = first;
        long left = bytes;
        for (int i = 1; i < files.size(); i++) {
            StreamFile following = files.get(i);
            StreamFile file = files.get(i - 1);
            // A file that was sized for a higher limit would take too much with it.
            boolean leavesEnough =
                    following.base - file.base == 1
                            || left - file.recordBytes()
                                    >= limit(retainBytes) - fileBytes(retainBytes);
            boolean tooLarge = left > limit(retainBytes) && following.base < next && leavesEnough;
            if (!tooLarge && following.timeBefore >= oldest) {
                break;
            }
            left -= file.recordBytes();
            keep = following.base;
        }
        return keep;
    }

    /** Returns the trimmed files, each until it is {@link #deleted}. */
    synchronized List<StreamFile> dropped() {
        return List.copyOf(dropped);
    }

    synchronized boolean hasDropped() {
        return !dropped.isEmpty();
    }

    synchronized void deleted(StreamFile file) {
        dropped.remove(file);
    }

    /** Refuses all further work, and returns the files that may be open. */
    synchronized List<StreamFile> close() {
        closed = true;
        List<StreamFile> all = new ArrayList<>(dropped);
        all.addAll(files);
        all.forEach(StreamFile::drop);
        return all;
    }

    synchronized boolean isClosed() {
        return closed;
    }

    private void beginFile() {
        List<StreamFile> longer = new ArrayList<>(files);
        longer.add(folder.begin(next, time));
        files = List.copyOf(longer);
    }

    private void dropTrimmed() {
        int gone = 0;
        while (gone + 1 < files.size() && files.get(gone + 1).base <= first) {
            StreamFile file = files.get(gone++);
            file.drop();
            bytes -= file.recordBytes();
            dropped.add(file);
        }
        files = List.copyOf(files.subList(gone, files.size()));
    }

    private StreamFile last() {
        return files.get(files.size() - 1);
    }

    private SparseIndex lastIndex() {
        return Objects.requireNonNull(last().growingIndex());
    }

    private void checkOpen() {
        if (closed) {
            throw StreamLogErrors.closed(folder.disk());
        }
    }

    private static long limit(long given) {
        return given > 0 ? given : Long.MAX_VALUE;
    }

    /**
     * The log at one moment.
     *
     * @param time the time of the last record
     */
    record View(List<StreamFile> files, long first, long next, long time) {

        /** Returns the number of the file that an offset belongs to; -1 before the first file. */
        int fileOf(long offset) {
            int low = 0;
            for (int high = files.size(); low < high; ) {
                int middle = (low + high) >>> 1;
                if (files.get(middle).base <= offset) {
                    low = middle + 1;
                } else {
                    high = middle;
                }
            }
            return low - 1;
        }

        /** Returns the offset after those of a file. */
        long end(int file) {
            return file + 1 < files.size() ? files.get(file + 1).base : next;
        }
    }
}
