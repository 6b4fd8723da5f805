package io.mpreg.history;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * The record of the offsets of one stream, and its check that receipts, groups and pages all tell
 * of one sequence without a gap. The stream must retain everything, and its groups must begin at
 * offset 0. {@link DeliveryAudit} judges acknowledgements and the order of sends.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class StreamAudit {
    private final String stream;
    private final Map<String, BitSet> groups = new LinkedHashMap<>();
    private final Map<Long, Sighting> byOffset = new HashMap<>();
    private final Map<String, Sighting> byMessage = new HashMap<>();
    private final Set<Entry> contradictions = new HashSet<>();
    private final List<Violation> observed = new ArrayList<>();
    private long end;

    /** The end of the offsets that all groups had when the stream last rested. */
    private long endAtRest;

    private boolean diskLost;

    /** A broken promise. */
    public enum Kind {
        /** One offset has named two messages. */
        DIVERGED,
        /** One message has had two offsets. */
        RENUMBERED,
        /** A group, a page or a whole reading lacks an offset. */
        SKIPPED;

        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** One broken promise, with its stream, offset and witnesses. */
    public record Violation(Kind kind, String text) {}

    /**
     * A message at its offset.
     *
     * @param message a text that differs for all messages
     */
    public record Entry(long offset, String message) {}

    private record Sighting(Entry entry, String witness) {
        @Override
        public String toString() {
            return entry.message + " at offset " + entry.offset + " for " + witness;
        }
    }

    public StreamAudit(String stream, Collection<String> groups) {
        this.stream = stream;
        groups.forEach(group -> this.groups.put(group, new BitSet()));
    }

    /** Records the receipt of a send. */
    public synchronized void confirmed(String sender, Entry entry) {
        if (!diskLost) {
            see(new Sighting(entry, "the receipt of " + sender));
        }
    }

    /** Records a delivery, which may be repeated and come in any order. */
    public synchronized void delivered(String group, Entry entry) {
        BitSet offsets = groups.get(group);
        if (offsets == null) {
            throw new IllegalArgumentException(stream + " has no group " + group);
        }
        if (!diskLost) {
            offsets.set(Math.toIntExact(entry.offset));
            see(new Sighting(entry, group));
        }
    }

    /**
     * Records a page that was asked for without a pattern.
     *
     * @param from the offset that was asked for: 0, or the {@code next} of an earlier page
     * @param next the offset at which the page says to go on
     */
    public synchronized void paged(String reader, long from, List<Entry> entries, long next) {
        if (diskLost) {
            return;
        }
        long expected = from;
        for (Entry entry : entries) {
            expect(reader, expected, entry.offset);
            see(new Sighting(entry, reader));
            expected = entry.offset + 1;
        }
        expect(reader, expected, next);
    }

    private void expect(String reader, long expected, long offset) {
        if (offset != expected) {
            observed.add(
                    violation(
                            Kind.SKIPPED,
                            reader + " went on at offset " + offset + ", not at " + expected));
        }
    }

    private void see(Sighting now) {
        Entry entry = now.entry;
        end = Math.max(end, entry.offset + 1);
        Sighting there = byOffset.computeIfAbsent(entry.offset, offset -> now);
        Sighting before = byMessage.computeIfAbsent(entry.message, message -> now);
        if (!there.entry.equals(entry) && contradictions.add(entry)) {
            observed.add(violation(Kind.DIVERGED, there + ", but " + now));
        } else if (!before.entry.equals(entry) && contradictions.add(entry)) {
            observed.add(violation(Kind.RENUMBERED, before + ", but " + now));
        }
    }

    /** Returns the offset after the highest one that anybody has seen. */
    public synchronized long end() {
        return end;
    }

    /**
     * Records that a reader has come to the end of the stream.
     *
     * @param known the {@link #end} before the reader began
     */
    public synchronized void readToEnd(String reader, long known, long next) {
        if (!diskLost && next < known) {
            observed.add(
                    violation(
                            Kind.SKIPPED,
                            reader + " found the end at offset " + next + ", not at " + known));
        }
    }

    /** Returns how many offsets the groups still lack, all together. */
    public synchronized long missing() {
        int due = due();
        return groups.values().stream()
                .mapToLong(offsets -> due - offsets.get(0, due).cardinality())
                .sum();
    }

    /** Records that the groups have had the time to get all offsets so far. */
    public synchronized void rested() {
        endAtRest = due();
    }

    /**
     * Ends the record, because the only copy of the stream may be gone and its offsets may begin
     * anew. The groups may lack the offsets since the last rest.
     */
    public synchronized void diskLost() {
        diskLost = true;
    }

    private int due() {
        return Math.toIntExact(diskLost ? endAtRest : end);
    }

    /** Checks the record. An offset that is still on its way to a group counts as skipped. */
    public synchronized List<Violation> check() {
        List<Violation> violations = new ArrayList<>(observed);
        int due = due();
        groups.forEach(
                (group, offsets) -> {
                    int from = offsets.nextClearBit(0);
                    while (from < due) {
                        int resumed = offsets.nextSetBit(from);
                        int to = resumed < 0 ? due : Math.min(resumed, due);
                        violations.add(
                                violation(
                                        Kind.SKIPPED,
                                        group + " never got offsets " + from + " to " + (to - 1)));
                        from = offsets.nextClearBit(to);
                    }
                });
        return violations;
    }

    private Violation violation(Kind kind, String what) {
        return new Violation(kind, stream + ": " + what);
    }
}
