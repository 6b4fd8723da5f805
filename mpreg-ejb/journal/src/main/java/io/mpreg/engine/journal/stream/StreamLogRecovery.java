package io.mpreg.engine.journal.stream;

import io.mpreg.engine.journal.disk.DiskFile;
import io.mpreg.engine.journal.disk.DiskTree;
import io.mpreg.engine.journal.stream.SparseIndex.Place;
import io.mpreg.engine.journal.stream.StreamChain.View;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * One opening of a log. It reads the header of each file, and the records from the last index entry
 * below the checkpoint on. Above the checkpoint the first invalid record ends the log; below it
 * nothing is cut.
 *
 * <p><b>Threads.</b> Not thread-safe.
 */
final class StreamLogRecovery {

    private final StreamFolder folder;
    private final DiskTree disk;
    private final DamagedFiles damage;
    private final long limit;
    private final List<Found> found = new ArrayList<>();

    /** The files from the checkpoint on that stay. */
    private final List<StreamFile> tail = new ArrayList<>();

    private StreamCheckpoint bounds = StreamCheckpoint.EMPTY;
    private long next;
    private long time;

    /** The offset from which forced records could not be read; else the forced offset. */
    private long doubtful;

    /** Whether the last file of the tail can take the next record. */
    private boolean appendable;

    private StreamLogRecovery(StreamFolder folder, long limit) {
        this.folder = folder;
        this.disk = folder.disk();
        this.damage = new DamagedFiles(disk);
        this.limit = limit;
    }

    /**
     * Opens a log, whose records are all forced afterwards.
     *
     * @param limit the offset from which even forced records are cut
     */
    static Opened open(StreamFolder folder, long limit) {
        try {
            return new StreamLogRecovery(folder, limit).run();
        } catch (IOException e) {
            throw StreamLogErrors.refused(folder.disk(), "opened", e);
        }
    }

    private Opened run() throws IOException {
        List<String> names = names();
        readHeaders(names);
        Optional<StreamCheckpoint.Found> stored = StreamCheckpoint.read(disk);
        if (stored.isPresent()) {
            bounds = stored.get().bounds();
        } else if (!found.isEmpty()) {
            bounds = estimate();
        }
        boolean created = stored.isPresent() || !found.isEmpty();
        if (created && !stored.map(StreamCheckpoint.Found::durable).orElse(false)) {
            bounds.create(folder);
        }
        if (limit <= bounds.forced()) {
            lowerCheckpoint();
        }
        List<StreamFile> files = recoverFiles();
        deleteAllBut(files, names);
        if (!appendable) {
            files.add(folder.begin(next, time));
        }
        View view = new View(files, bounds.first(), next, time);
        reportDamage(view);
        StreamChain chain = new StreamChain(folder, view);
        StreamLogWriter writer = new StreamLogWriter(folder, chain, bounds, created);
        StreamLogReader reader = new StreamLogReader(folder, chain, damage);
        boolean complete = false;
        try {
            writer.flush();
            if (writer.needsForce()) {
                writer.force();
            }
            if (doubtful < bounds.forced()) {
                reader.read(doubtful, Integer.MAX_VALUE, Long.MAX_VALUE, record -> true);
            }
            complete = true;
        } finally {
            if (!complete) {
                writer.close();
            }
        }
        return new Opened(chain, writer, reader, damage);
    }

    private List<String> names() throws IOException {
        try {
            return disk.list();
        } catch (NoSuchFileException e) {
            return List.of();
        }
    }

    /* No stored index may list an offset that gets another record. */
    private void lowerCheckpoint() throws IOException {
        int last = lastFileUpTo(limit);
        long before = bounds.time();
        for (int i = found.size() - 1; i >= last; i--) {
            disk.delete(StreamFileFormat.name(found.get(i).base, StreamFileFormat.INDEX));
            before = found.get(i).timeBefore.orElse(before);
        }
        disk.forceNames();
        bounds = new StreamCheckpoint(bounds.first(), limit, before);
        bounds.write(disk);
    }

    /** Returns the number of the last file that begins at or below an offset, or else 0. */
    private int lastFileUpTo(long offset) {
        int number = 0;
        while (number + 1 < found.size() && found.get(number + 1).base <= offset) {
            number++;
        }
        return number;
    }

    private void readHeaders(List<String> names) throws IOException {
        for (String name : names.stream().sorted().toList()) {
            long base = StreamFileFormat.base(name, StreamFileFormat.RECORDS);
            if (base < 0) {
                continue;
            }
            try (DiskFile file = disk.open(name)) {
                long[] header =
                        StreamFileFormat.readTable(
                                disk,
                                name,
                                file,
                                StreamFileFormat.RECORDS_MAGIC,
                                StreamFileFormat.HEADER);
                boolean valid = header.length == 2 && header[0] == base;
                OptionalLong before = valid ? OptionalLong.of(header[1]) : OptionalLong.empty();
                found.add(new Found(base, before, file.size()));
            }
        }
    }

    /* A stored index lists forced records only. */
    private StreamCheckpoint estimate() throws IOException {
        damage.warn(
                StreamCheckpoint.FILE
                        + " cannot be read. It is rebuilt from the other files, so messages that"
                        + " the retention had removed may be back.");
        Found last = found.get(found.size() - 1);
        SparseIndex index = IndexFiles.stored(disk, last.base);
        boolean empty = index.entriesBelow(Long.MAX_VALUE) == 0;
        return new StreamCheckpoint(
                found.get(0).base,
                empty ? last.base : index.before(Long.MAX_VALUE).offset() + 1,
                last.timeBefore.orElse(Long.MIN_VALUE));
    }

    private List<StreamFile> recoverFiles() throws IOException {
        next = bounds.forced();
        doubtful = next;
        time = bounds.time();
        int start = lastFileUpTo(next);
        for (Found file : found.subList(start, found.size())) {
            boolean continues = file.base == next && file.timeBefore.isPresent();
            if (file.base >= bounds.forced() && !continues) {
                break;
            }
            scan(file);
        }
        List<StreamFile> files = new ArrayList<>(tail);
        long before = tail.isEmpty() ? time : tail.get(0).timeBefore;
        for (int i = start - 1; i >= 0; i--) {
            Found file = found.get(i);
            before = file.timeBefore.orElse(before);
            files.add(0, folder.existing(file.base, before, file.size));
        }
        return files;
    }

    /** Reads the end of a file, cuts its torn tail, and adds it to the tail of the log. */
    private void scan(Found one) throws IOException {
        long forced = bounds.forced();
        StreamFile file = folder.existing(one.base, one.timeBefore.orElse(time), one.size);
        SparseIndex index =
                one.base < forced ? IndexFiles.stored(disk, one.base) : new SparseIndex(one.base);
        index.cut(forced);
        index.cover(0);
        int entries = index.entriesBelow(forced);
        int spacing = SparseIndex.spacing(one.size);
        long unforcedFrom = 0;
        Place end;
        try (RecordScanner records =
                new RecordScanner(file, folder.blocks(), index.before(forced), one.size)) {
            while (records.offset() < limit && records.readHead() && records.readContent()) {
                time = Math.max(time, records.time());
                index.offer(records.offset(), records.time(), records.position(), spacing);
                records.advance();
                if (records.offset() == forced) {
                    unforcedFrom = records.position();
                }
            }
            end = new Place(records.offset(), records.position());
        } finally {
            file.close();
        }
        appendable = end.offset() >= forced;
        if (!appendable) {
            doubtful = end.offset();
            tail.add(file);
            return;
        }
        if (end.position() < one.size) {
            disk.truncate(file.name(), end.position());
            file = folder.existing(one.base, file.timeBefore, end.position());
        }
        if (entries == 0 && one.base < forced) {
            IndexFiles.store(file, index, forced);
        }
        writeAgain(file, unforcedFrom);
        file.growingIndex(index);
        tail.add(file);
        next = end.offset();
    }

    /* After a failed force the page cache holds bytes that no later force would write. */
    private void writeAgain(StreamFile file, long from) throws IOException {
        ByteBuffer block = folder.blocks().take();
        try {
            file.writeAgain(from, block);
        } finally {
            folder.blocks().give(block);
            file.close();
        }
    }

    /* A cut file that came back after a power loss could continue the log with other records. */
    private void deleteAllBut(List<StreamFile> files, List<String> names) throws IOException {
        Set<Long> kept = files.stream().map(file -> file.base).collect(Collectors.toSet());
        boolean deleted = false;
        for (String name : names) {
            long records = StreamFileFormat.base(name, StreamFileFormat.RECORDS);
            long index = StreamFileFormat.base(name, StreamFileFormat.INDEX);
            long base = Math.max(records, index);
            if (base >= 0 && !kept.contains(base)) {
                disk.delete(name);
                deleted = true;
            }
        }
        if (deleted) {
            disk.forceNames();
        }
    }

    private void reportDamage(View view) {
        if (view.fileOf(view.first()) < 0) {
            damage.found(view.first(), view.end(-1), "or an earlier file is missing");
        }
        for (Found file : found) {
            long end = view.end(view.fileOf(file.base));
            if (file.timeBefore.isEmpty() && file.base < bounds.forced() && end > view.first()) {
                damage.found(file.base, end, "has no valid header");
            }
        }
    }

    /** The parts of an open log. */
    record Opened(
            StreamChain chain,
            StreamLogWriter writer,
            StreamLogReader reader,
            DamagedFiles damage) {}

    /**
     * A file as the folder has it.
     *
     * @param timeBefore empty if the header is damaged
     */
    private record Found(long base, OptionalLong timeBefore, long size) {}
}
