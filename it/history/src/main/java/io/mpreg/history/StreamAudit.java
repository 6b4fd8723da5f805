package io.mpreg.history;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;

/**
 * The record of the offsets of one stream, and its check that receipts, groups and pages all tell
 * of one sequence without a silent gap. A gap is <i>announced</i> by {@code missed} in a delivery,
 * or by {@code adjusted} in a page. The groups must begin at offset 0. {@link DeliveryAudit} judges
 * acknowledgements and the order of sends.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class StreamAudit {
    private final String stream;
    private final long keeps;
    private final Map<String, GroupPass> groups = new LinkedHashMap<>();
    private final Map<Long, Sighting> byOffset = new HashMap<>();
    private final Map<String, Sighting> byMessage = new HashMap<>();
    private final Set<Entry> contradictions = new HashSet<>();
    private final List<Violation> observed = new ArrayList<>();
    private long end;

    /** The highest first offset that a node has named. */
    private int first;

    private long seeks;
    private long leased;
    private long announcedBeforeSeeks;
    private boolean diskLost;

    /** A broken promise. */
    public enum Kind {
        /** One offset has named two messages. */
        DIVERGED,
        /** One message has had two offsets. */
        RENUMBERED,
        /** A group, a page or a whole reading lacks an offset. */
        SKIPPED,
        /** The stream has dropped messages that its retention covers. */
        OVERTRIMMED;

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

    /** Creates the audit of a stream that must retain everything. */
    public StreamAudit(String stream, Collection<String> groups) {
        this(stream, groups, Long.MAX_VALUE);
    }

    /** Creates the audit of a stream that must retain a number of its newest messages. */
    public StreamAudit(String stream, Collection<String> groups, long keeps) {
        this.stream = stream;
        this.keeps = keeps;
        groups.forEach(group -> this.groups.put(group, new GroupPass()));
    }

    /** Records the receipt of a send. */
    public synchronized void confirmed(String sender, Entry entry) {
        if (!diskLost) {
            see(new Sighting(entry, "the receipt of " + sender));
        }
    }

    /**
     * Records a delivery, which may be repeated and come in any order.
     *
     * @param missed the number of messages whose loss it announces
     */
    public synchronized void delivered(String group, Entry entry, long epoch, long missed) {
        GroupPass pass = pass(group);
        if (!diskLost) {
            pass.delivered(entry.offset, epoch, missed);
            see(new Sighting(entry, group));
        }
    }

    /** Counts a delivery that was part of a block. */
    public synchronized void cameInBlock() {
        leased++;
    }

    /** Returns the number of deliveries in blocks. */
    public synchronized long leased() {
        return leased;
    }

    private GroupPass pass(String group) {
        GroupPass pass = groups.get(group);
        if (pass == null) {
            throw new IllegalArgumentException(stream + " has no group " + group);
        }
        return pass;
    }

    /** Records a node's word that the stream has the offsets from one up to another. */
    public synchronized void retained(String witness, long from, long next) {
        if (diskLost || from <= first) {
            return;
        }
        first = Math.toIntExact(from);
        if (next - from < keeps) {
            observed.add(
                    violation(
                            Kind.OVERTRIMMED,
                            witness + " found only offsets " + from + " to " + (next - 1)));
        }
    }

    /**
     * Records that a group is about to be sought backwards, unless the seek would hide a gap.
     *
     * @return the offset that the group has reached; empty if it must not be sought now
     */
    public synchronized OptionalLong beginSeek(String group) {
        GroupPass pass = pass(group);
        if (diskLost || pass.reached() == 0 || pass.unexplained(first, pass.reached()) > 0) {
            return OptionalLong.empty();
        }
        seeks++;
        announcedBeforeSeeks += pass.announced();
        groups.put(group, pass.next());
        return OptionalLong.of(pass.reached());
    }

    /**
     * Records the reply to a seek, after the range that the stream has {@link #retained} since. The
     * group has to get every offset from there on again.
     */
    public synchronized void sought(String group, long wanted, long offset) {
        pass(group).startAt(offset);
        if (offset < wanted || offset > first) {
            expect("the seek of " + group, wanted, offset);
        }
    }

    /**
     * Records a page that was asked for without a pattern.
     *
     * @param from the offset that was asked for: 0, or the {@code next} of an earlier page
     * @param next the offset at which the page says to go on
     * @param adjusted whether the page says that it begins elsewhere
     */
    public synchronized void paged(
            String reader, long from, List<Entry> entries, long next, boolean adjusted) {
        if (diskLost) {
            return;
        }
        long expected = from;
        if (adjusted && !entries.isEmpty() && entries.get(0).offset > from) {
            expected = entries.get(0).offset;
            retained(reader, expected, next);
        }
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

    public synchronized long seeks() {
        return seeks;
    }

    /** Returns how many missed messages were announced to the groups. */
    public synchronized long announced() {
        return announcedBeforeSeeks
                + groups.values().stream().mapToLong(GroupPass::announced).sum();
    }

    /** Returns how many offsets the groups still lack without an announcement, all together. */
    public synchronized long missing() {
        return groups.values().stream().mapToLong(pass -> pass.unexplained(first, due(pass))).sum();
    }

    /** Records that the groups have had the time to get all offsets so far. */
    public synchronized void rested() {
        groups.values().forEach(pass -> pass.endAtRest = due(pass));
    }

    /**
     * Ends the record, because the only copy of the stream may be gone and its offsets may begin
     * anew. The groups may lack the offsets since the last rest.
     */
    public synchronized void diskLost() {
        diskLost = true;
    }

    private int due(GroupPass pass) {
        return diskLost ? pass.endAtRest : Math.toIntExact(end);
    }

    /** Checks the record. An offset that is still on its way to a group counts as skipped. */
    public synchronized List<Violation> check() {
        List<Violation> violations = new ArrayList<>(observed);
        groups.forEach(
                (group, pass) ->
                        pass.gaps(first, due(pass))
                                .forEach(
                                        gap ->
                                                violations.add(
                                                        violation(
                                                                Kind.SKIPPED, group + " " + gap))));
        return violations;
    }

    private Violation violation(Kind kind, String what) {
        return new Violation(kind, stream + ": " + what);
    }
}
