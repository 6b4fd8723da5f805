package io.mpreg.engine.journal.segment;

import io.mpreg.engine.journal.spi.JournalSettings;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The segments from the oldest to the head, followed by the prepared spares. Their numbers are
 * consecutive.
 *
 * <p><b>Threads.</b> Guarded by the journal's lock.
 */
public final class SegmentChain {

    private final List<Segment> used = new ArrayList<>();
    private final Deque<Segment> spare = new ArrayDeque<>();

    private int retentions;

    public SegmentChain(List<Segment> used, List<Segment> spare) {
        this.used.addAll(used);
        this.spare.addAll(spare);
    }

    public Segment head() {
        return used.get(used.size() - 1);
    }

    /** Counts a reader of released records, or with -1 its end; always returns true. */
    public boolean retain(int change) {
        retentions += change;
        return true;
    }

    public boolean isRetained() {
        return retentions > 0;
    }

    public Segment oldest() {
        return used.get(0);
    }

    /** Returns the used segment with a number, or null. */
    public @Nullable Segment get(long number) {
        long index = number - oldest().number();
        return index >= 0 && index < used.size() ? used.get((int) index) : null;
    }

    public boolean isLive(long position) {
        Segment segment = get(RecordFormat.segment(position));
        return segment != null && segment.isLive(RecordFormat.offset(position));
    }

    public boolean markDead(long position) {
        Segment segment = get(RecordFormat.segment(position));
        return segment != null && segment.markDead(RecordFormat.offset(position));
    }

    /** Returns whether the segment of a position has no live record. */
    public boolean empty(long position) {
        Segment segment = get(RecordFormat.segment(position));
        return segment == null || segment.liveRecords() == 0;
    }

    /** Returns whether the head is the only segment, is half dead, and a spare can follow it. */
    public boolean isSpent() {
        return segments() == 1
                && spares() >= JournalSettings.RESERVE
                && head().deadBytes() >= head().room() / 2;
    }

    /** Makes the next spare the head; always returns true. */
    public boolean roll() {
        return used.add(spare.removeFirst());
    }

    public void addSpare(Segment segment) {
        spare.addLast(segment);
    }

    /** Removes and returns the last spare; null if there is none. */
    public @Nullable Segment removeSpare() {
        return spare.pollLast();
    }

    /** Returns the number of the next segment to prepare. */
    public long nextNumber() {
        return (spare.isEmpty() ? head() : spare.getLast()).number() + 1;
    }

    /** Removes the oldest segment. */
    public Segment drop() {
        return used.remove(0);
    }

    public int segments() {
        return used.size();
    }

    public int spares() {
        return spare.size();
    }

    /** Returns the size on disk. */
    public long bytes() {
        return all().stream().mapToLong(segment -> segment.capacity).sum();
    }

    /** Returns the record capacity, in bytes, of the segments before the head. */
    public long completeBytes() {
        return used.stream().mapToLong(Segment::room).sum() - head().room();
    }

    public long liveBytes() {
        return used.stream().mapToLong(Segment::liveBytes).sum();
    }

    public long liveRecords() {
        return used.stream().mapToLong(Segment::liveRecords).sum();
    }

    /** Returns all segments, including spares. */
    public List<Segment> all() {
        List<Segment> all = new ArrayList<>(used);
        all.addAll(spare);
        return all;
    }
}
