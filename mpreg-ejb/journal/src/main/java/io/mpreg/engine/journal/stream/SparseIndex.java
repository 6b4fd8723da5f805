package io.mpreg.engine.journal.stream;

import java.util.Arrays;
import java.util.Optional;

/**
 * The offset, time and position of some records of one file, in their order. A reader starts at an
 * entry, and goes on at the next one after damage.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class SparseIndex {

    /** The largest distance between entries, apart from one record. */
    static final int MAX_SPACING = 128 << 10;

    private static final int MIN_SPACING = 2 << 10;
    private static final int ENTRIES_PER_FILE = 512;
    private static final int OFFSET = 0;
    private static final int TIME = 1;
    private static final int POSITION = 2;
    private static final int FIELDS = 3;

    /** The stored numbers before the entries: the file's first offset, and its size. */
    private static final int PREFIX = 2;

    private final long base;
    private long[] entries = new long[0];
    private int count;
    private long covered;

    SparseIndex(long base) {
        this.base = base;
    }

    /** Returns a stored index; an empty one that covers nothing if the numbers are none. */
    static SparseIndex of(long base, long[] stored) {
        SparseIndex index = new SparseIndex(base);
        if (stored.length % FIELDS == PREFIX && stored[0] == base) {
            index.covered = stored[1];
            index.entries = Arrays.copyOfRange(stored, PREFIX, stored.length);
            index.count = index.entries.length / FIELDS;
        }
        return index;
    }

    static int spacing(long fileBytes) {
        return (int) Math.max(MIN_SPACING, Math.min(MAX_SPACING, fileBytes / ENTRIES_PER_FILE));
    }

    /** Returns the numbers to store, with the entries below an offset. */
    synchronized long[] toNumbers(long below, long fileBytes) {
        int numbers = entriesBelow(below) * FIELDS;
        long[] stored = new long[PREFIX + numbers];
        stored[0] = base;
        stored[1] = fileBytes;
        System.arraycopy(entries, 0, stored, PREFIX, numbers);
        return stored;
    }

    /** Adds a record if it is far enough from the last entry. */
    synchronized void offer(long offset, long time, long position, int spacing) {
        if (count > 0 && position < field(count - 1, POSITION) + spacing) {
            return;
        }
        int at = count++ * FIELDS;
        if (at == entries.length) {
            entries = Arrays.copyOf(entries, (count + count / 2) * FIELDS);
        }
        entries[at + OFFSET] = offset;
        entries[at + TIME] = time;
        entries[at + POSITION] = position;
    }

    /** Removes the entries from an offset on. */
    synchronized void cut(long offset) {
        count = entriesBelow(offset);
    }

    /** Returns the size of the finished file that the index describes; 0 if it was unfinished. */
    synchronized long covered() {
        return covered;
    }

    synchronized void cover(long fileBytes) {
        covered = fileBytes;
    }

    synchronized int entriesBelow(long offset) {
        return below(OFFSET, offset);
    }

    /** Returns the time of the first record; the given one for a file without records. */
    synchronized long firstTime(long otherwise) {
        return count == 0 ? otherwise : field(0, TIME);
    }

    /** Returns the last entry below an offset, or the start of the file. */
    synchronized Place before(long offset) {
        return place(entriesBelow(offset) - 1);
    }

    /** Returns the last entry that is older than a time, or the start of the file. */
    synchronized Place olderThan(long time) {
        return place(below(TIME, time) - 1);
    }

    /** Returns the first entry above an offset. */
    synchronized Optional<Place> after(long offset) {
        int entry = entriesBelow(offset + 1);
        return entry < count ? Optional.of(place(entry)) : Optional.empty();
    }

    private Place place(int entry) {
        return entry < 0
                ? Place.start(base)
                : new Place(field(entry, OFFSET), field(entry, POSITION));
    }

    private int below(int field, long value) {
        int low = 0;
        for (int high = count; low < high; ) {
            int middle = (low + high) >>> 1;
            if (field(middle, field) < value) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    private long field(int entry, int field) {
        return entries[entry * FIELDS + field];
    }

    /** A record's offset with its position in its file. */
    record Place(long offset, long position) {
        static Place start(long base) {
            return new Place(base, StreamFileFormat.HEADER);
        }
    }
}
