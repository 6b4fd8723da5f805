package io.mpreg.engine.journal.recovery;

import io.mpreg.engine.journal.disk.DamageException;
import io.mpreg.engine.journal.disk.Disk;
import io.mpreg.engine.journal.disk.DiskFile;
import io.mpreg.engine.journal.segment.RecordFormat;
import io.mpreg.engine.journal.segment.Segment;
import io.mpreg.engine.journal.segment.SegmentHeader;
import io.mpreg.engine.journal.segment.SegmentReader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A read-only scan of all segments that finds the end of the log, the live records and any damage.
 *
 * <p>The log ends where no valid record follows. A crash can leave any part of the unforced writes
 * behind that end: a torn tail. Each mark states the highest forced sequence. If that lies beyond
 * the end, durable records were lost, which is damage. Records in a later segment prove the same,
 * because a segment is forced before the next is started. Headers of later spares state the forced
 * sequence too.
 *
 * <p><b>Threads.</b> Not thread-safe.
 */
public final class JournalScan {

    private final Disk disk;
    private final List<Segment> segments;
    private ByteBuffer buffer;
    private long oldest;
    private long bytes;
    private long released;
    private int last;
    private int end = SegmentHeader.BYTES;
    private int recordsEnd = SegmentHeader.BYTES;
    private long expected;
    private boolean loose;
    private long tornBytes;
    private long safeBefore;
    private long latest;
    private final List<Segment> remnants = new ArrayList<>();

    private JournalScan(Disk disk, List<Segment> segments) {
        this.disk = disk;
        this.segments = segments;
        this.buffer = SegmentReader.buffer(segments.get(0).capacity);
    }

    /**
     * Scans a folder.
     *
     * @param opened receives each opened segment, for the caller to close
     * @return null if there are no segments
     */
    public static @Nullable JournalScan of(Disk disk, List<Segment> opened)
            throws IOException, DamageException {
        List<String> names =
                disk.list().stream().filter(SegmentHeader::isSegment).sorted().toList();
        if (names.isEmpty()) {
            return null;
        }
        for (String name : names) {
            DiskFile file = disk.open(name);
            try {
                opened.add(new Segment(SegmentHeader.read(disk, name, file), file));
                file = null;
            } finally {
                if (file != null) {
                    file.close();
                }
            }
        }
        JournalScan scan = new JournalScan(disk, opened);
        scan.checkHeaders();
        scan.readRecords();
        scan.checkEnd();
        scan.checkOldest();
        return scan;
    }

    /** Returns the used segments, without trimmed ones. */
    List<Segment> chain() {
        return segments.stream()
                .filter(s -> s.number() >= oldest && s.number() <= head().number())
                .toList();
    }

    /** Returns the trimmed segments whose files still exist. */
    List<Segment> leftovers() {
        return segments.stream().filter(segment -> segment.number() < oldest).toList();
    }

    /** Returns the segments without records. */
    List<Segment> spares() {
        return segments.subList(last + 1, segments.size());
    }

    public Segment head() {
        return segments.get(last);
    }

    /** Returns the offset in the head at which the log ends. */
    public int end() {
        return end;
    }

    /** Returns the end of the last record in the head, ignoring marks, which may be overwritten. */
    int recordsEnd() {
        return recordsEnd;
    }

    long nextSequence() {
        return expected;
    }

    /** Returns the number of unconfirmed bytes behind the end. */
    public long tornBytes() {
        return tornBytes;
    }

    /** Returns the segments with valid records behind the end. */
    List<Segment> remnants() {
        return remnants;
    }

    /** Returns the offset in the head from which records may exist only in the page cache. */
    int firstUnforcedOffset() throws IOException {
        if (expected - 1 <= safeBefore) {
            return recordsEnd;
        }
        SegmentReader reader = new SegmentReader(head(), buffer);
        int from = SegmentHeader.BYTES;
        while (from < recordsEnd && reader.next() && reader.sequence() <= safeBefore) {
            from = reader.end();
        }
        buffer = reader.reuse();
        return from;
    }

    /** Returns the time of the last write in epoch milliseconds. */
    long latest() {
        return latest;
    }

    long bytes() {
        return bytes;
    }

    long released() {
        return released;
    }

    private void checkHeaders() throws DamageException {
        Segment before = segments.get(0);
        oldest = before.header.oldest();
        latest = before.header.created();
        for (Segment segment : segments.subList(1, segments.size())) {
            if (segment.number() != before.number() + 1) {
                throw DamageException.in(
                        disk, SegmentHeader.name(before.number() + 1), 0, "the segment is missing");
            }
            if (segment.header.journal() != before.header.journal()) {
                throw DamageException.in(
                        disk, segment.name(), 32, "the segment belongs to another journal");
            }
            oldest = Math.max(oldest, segment.header.oldest());
            latest = Math.max(latest, segment.header.created());
            before = segment;
        }
    }

    private void readRecords() throws IOException, DamageException {
        // The first record of all has the sequence 1, and it alone may never have been written.
        boolean fresh = segments.get(0).number() == 1;
        expected = fresh ? 1 : 0;
        loose = !fresh;
        for (int i = 0; i < segments.size(); i++) {
            Segment segment = segments.get(i);
            SegmentReader reader = new SegmentReader(segment, expected, loose, buffer);
            int records = SegmentHeader.BYTES;
            while (reader.next()) {
                note(segment, reader);
                records = reader.kind() == RecordFormat.MARK ? records : reader.end();
            }
            buffer = reader.reuse();
            boolean empty = reader.end() == SegmentHeader.BYTES;
            if (empty && i == 0 && !fresh) {
                checkOldest();
                throw DamageException.in(
                        disk, segment.name(), reader.end(), "the first record is not sound");
            }
            if (empty && i > 0) {
                return;
            }
            last = i;
            end = reader.end();
            recordsEnd = records;
            expected = reader.expected();
            loose = reader.loose();
            segment.written(end);
            bytes += end - SegmentHeader.BYTES;
        }
    }

    private void note(Segment segment, SegmentReader reader) {
        switch (reader.kind()) {
            case RecordFormat.DATA -> {
                segment.markLive(reader.offset(), reader.length());
                if (reader.moved()) {
                    markDead(reader.target(0));
                }
            }
            case RecordFormat.RELEASE -> {
                for (int i = 0; i < reader.extra(); i++) {
                    released += markDead(reader.target(i)) ? 1 : 0;
                }
            }
            case RecordFormat.TRIM -> oldest = Math.max(oldest, reader.extra());
            case RecordFormat.MARK -> {
                safeBefore = Math.max(safeBefore, reader.extra());
                latest = Math.max(latest, reader.time());
            }
            default -> {
                // Gaps do not affect which records are live.
            }
        }
    }

    private boolean markDead(long position) {
        long index = RecordFormat.segment(position) - segments.get(0).number();
        return index >= 0
                && index < segments.size()
                && segments.get((int) index).markDead(RecordFormat.offset(position));
    }

    /** Classifies the data behind the end as a torn tail or as damage. */
    private void checkEnd() throws IOException, DamageException {
        long safe = 0;
        for (Segment segment : segments) {
            safe = Math.max(safe, segment.header.safe());
        }
        for (int i = last; i < segments.size(); i++) {
            Segment segment = segments.get(i);
            SegmentReader reader = new SegmentReader(segment, buffer);
            int from = i == last ? end : SegmentHeader.BYTES;
            boolean found = false;
            for (int at = from;
                    at <= segment.capacity - RecordFormat.HEAD;
                    at += RecordFormat.ALIGN) {
                if (reader.mayFollow(at, expected) && reader.isValid(at)) {
                    found = true;
                    tornBytes += RecordFormat.align(reader.length());
                    if (reader.kind() == RecordFormat.MARK) {
                        safe = Math.max(safe, reader.extra());
                    }
                }
            }
            buffer = reader.reuse();
            if (found) {
                remnants.add(segment);
            }
        }
        if (loose && remnants.isEmpty()) {
            // The log ends with a gap, so the loss is already known.
            expected = Math.max(expected, safe + 1);
        }
        if (safe >= expected) {
            throw lost(safe);
        }
        SegmentReader reader = new SegmentReader(head(), buffer);
        if (reader.looksLike(end, expected)) {
            tornBytes += RecordFormat.align(reader.length());
        }
        buffer = reader.reuse();
    }

    private DamageException lost(long safe) throws IOException {
        String what =
                "record "
                        + expected
                        + " is not sound, although records up to "
                        + safe
                        + " were on stable storage";
        boolean next = last + 1 < segments.size();
        if (end > head().capacity - RecordFormat.HEAD) {
            return DamageException.in(
                    disk,
                    SegmentHeader.name(head().number() + 1),
                    next ? SegmentHeader.BYTES : 0,
                    next ? what : "the segment is missing");
        }
        boolean later = !remnants.isEmpty() && remnants.get(0) != head();
        return later && !startsValid(segments.get(last + 1))
                ? DamageException.in(disk, segments.get(last + 1).name(), SegmentHeader.BYTES, what)
                : DamageException.in(disk, head().name(), end, what);
    }

    private boolean startsValid(Segment segment) throws IOException {
        return new SegmentReader(segment, buffer).isValid(SegmentHeader.BYTES);
    }

    private void checkOldest() throws DamageException {
        if (oldest < segments.get(0).number()) {
            throw DamageException.in(
                    disk,
                    SegmentHeader.name(segments.get(0).number() - 1),
                    0,
                    "the segment is missing");
        }
    }
}
