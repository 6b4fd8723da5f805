package io.mpreg.engine.journal.stream;

import io.mpreg.engine.journal.stream.SparseIndex.Place;
import io.mpreg.engine.journal.stream.StreamChain.View;
import java.io.IOException;
import java.util.Arrays;
import java.util.Optional;

/**
 * The reads of one log. A read starts where one of the last {@value #REMEMBERED} reads has ended,
 * or else at an entry of the index, and steps over damage.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class StreamLogReader {

    private static final int REMEMBERED = 32;

    private final StreamFolder folder;
    private final StreamChain chain;
    private final DamagedFiles damage;
    private final long[] endOffsets = new long[REMEMBERED];
    private final long[] endPositions = new long[REMEMBERED];
    private int oldestEnd;

    StreamLogReader(StreamFolder folder, StreamChain chain, DamagedFiles damage) {
        this.folder = folder;
        this.chain = chain;
        this.damage = damage;
    }

    /** Shows the records from an offset on to a visitor, and returns the offset to go on at. */
    long read(long from, int maxRecords, long maxBytes, Visitor visitor) {
        Run run = new Run(from, maxRecords, maxBytes, visitor);
        try {
            boolean trimmed;
            do {
                View view = chain.view();
                run.at = Math.max(run.at, view.first());
                long start = run.at;
                // Offsets within one read have no holes other than the reported ones.
                trimmed = !run.over(view) && run.at == start;
            } while (trimmed);
            return run.at;
        } catch (IOException e) {
            throw StreamLogErrors.refused(folder.disk(), "read", e);
        }
    }

    long offsetAt(long time) {
        View view = chain.view();
        if (time > view.time()) {
            return view.next();
        }
        int number = view.files().size() - 1;
        while (number > 0 && view.files().get(number).timeBefore >= time) {
            number--;
        }
        try {
            Place older = folder.indexes().of(view.files().get(number)).olderThan(time);
            long from = Math.min(older.offset(), view.end(number));
            return read(from, Integer.MAX_VALUE, Long.MAX_VALUE, record -> record.time() < time);
        } catch (IOException e) {
            throw StreamLogErrors.refused(folder.disk(), "read", e);
        }
    }

    private Place startFor(StreamFile file, long offset) throws IOException {
        if (offset == file.base) {
            return Place.start(offset);
        }
        Place near = lastEndUpTo(file, offset);
        if (near.offset() == offset) {
            return near;
        }
        Place indexed = folder.indexes().of(file).before(offset + 1);
        return near.offset() > indexed.offset() ? near : indexed;
    }

    /* An end at a file's base is a position in the file before it, and so never counts. */
    private synchronized Place lastEndUpTo(StreamFile file, long offset) {
        long best = file.base;
        long position = StreamFileFormat.HEADER;
        for (int i = 0; i < REMEMBERED; i++) {
            if (endOffsets[i] > best && endOffsets[i] <= offset) {
                best = endOffsets[i];
                position = endPositions[i];
            }
        }
        return new Place(best, position);
    }

    synchronized void forgetEnds() {
        Arrays.fill(endOffsets, 0);
    }

    private synchronized void rememberEnd(long offset, long position) {
        endOffsets[oldestEnd] = offset;
        endPositions[oldestEnd] = position;
        oldestEnd = (oldestEnd + 1) % REMEMBERED;
    }

    /** Receives the verified records of a read. */
    interface Visitor {

        /** Returns false to end the read before this record. */
        boolean take(RecordScanner record);

        default void skipped(long from, long to) {}
    }

    /** One read. */
    private final class Run {
        private final Visitor visitor;
        private long at;
        private int recordsLeft;
        private long bytesLeft;
        private boolean tookOne;

        Run(long from, int maxRecords, long maxBytes, Visitor visitor) {
            this.at = from;
            this.recordsLeft = maxRecords;
            this.bytesLeft = maxBytes;
            this.visitor = visitor;
        }

        /** Reads up to the end of a view; false if a file was trimmed away meanwhile. */
        boolean over(View view) throws IOException {
            while (at < view.next() && recordsLeft > 0) {
                int number = view.fileOf(at);
                long end = view.end(number);
                if (number < 0) {
                    damage.found(view.first(), end, "or an earlier file is missing");
                    skipTo(end);
                } else if (!over(view.files().get(number), end)) {
                    return false;
                }
            }
            return true;
        }

        private boolean over(StreamFile file, long end) throws IOException {
            Place start = startFor(file, at);
            long average = file.size() / (end - file.base) + 1;
            long wanted = Math.min(Math.min(recordsLeft, end - at) * average, bytesLeft);
            long expected = (at - start.offset() + 1) * average + wanted;
            try (RecordScanner records =
                    new RecordScanner(file, folder.blocks(), start, expected)) {
                while (at < end && recordsLeft > 0) {
                    boolean intact = records.readHead();
                    if (!(intact ? visit(file, end, records) : resume(file, end, records))) {
                        return false;
                    }
                }
                rememberEnd(records.offset(), records.position());
                return true;
            }
        }

        private boolean visit(StreamFile file, long end, RecordScanner record) throws IOException {
            if (record.offset() < at) {
                record.advance();
            } else if (tookOne && record.length() > bytesLeft) {
                recordsLeft = 0;
            } else if (!record.readContent()) {
                if (file.isDropped()) {
                    return false;
                }
                damage.found(file.base, end, "has a wrong checksum at offset " + at);
                skipTo(at + 1);
                record.advance();
            } else if (visitor.take(record)) {
                tookOne = true;
                bytesLeft -= record.length();
                recordsLeft--;
                at++;
                record.advance();
            } else {
                recordsLeft = 0;
            }
            return true;
        }

        /* Searching for the next head could take a part of a payload for a record. */
        private boolean resume(StreamFile file, long end, RecordScanner records)
                throws IOException {
            SparseIndex index = folder.indexes().of(file);
            if (file.isDropped()) {
                return false;
            }
            long lost = records.offset();
            if (records.position() == file.size() && index.covered() <= file.size()) {
                damage.found(lost, end, "is missing");
            } else {
                damage.found(file.base, end, "cannot be read at offset " + lost);
            }
            Optional<Place> entry = index.after(lost).filter(place -> place.offset() < end);
            entry.ifPresent(records::jump);
            skipTo(entry.map(Place::offset).orElse(end));
            return true;
        }

        private void skipTo(long offset) {
            if (offset > at) {
                visitor.skipped(at, offset);
                at = offset;
            }
        }
    }
}
