package io.mpreg.engine.queue.state;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.engine.queue.spi.Failures;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The stored state of a stream's consumer group, and its format. Guarded by the queue's lock.
 *
 * <p>A cursor names its group, so one write creates the group together with its position, or
 * deletes it. The queue's definition follows, and a start corrects it from the cursors.
 *
 * <p>The format is: version, standing, name, epoch, the stream's highest epoch, the missed and the
 * untold count, the open offsets, and up to the end the failures (offset, count, retry age). Each
 * offset is the difference to the one before it.
 */
public final class GroupCursor {

    private static final int VERSION = 1;

    /** The bit of a count which says that the age is {@link Failures#unreadableSince}. */
    private static final long UNREADABLE = 1 << 16;

    /** A number of ranges and failures that always fits into one record. */
    private static final int FEW = 256;

    /** The standing of a cursor's group. The ordinals are stored. */
    public enum Standing {
        /** No consumer has attached yet, so the first one may choose another position. */
        RESERVED,
        /** The position is the group's own. */
        CLAIMED,
        /** The group is gone. The cursor remains for the stream's highest epoch. */
        DELETED
    }

    final OpenOffsets open;
    final TreeMap<Long, Failures> failures = new TreeMap<>();
    long missed;

    /** The part of {@link #missed} that no settled delivery has reported. */
    long untold;

    private final Standing standing;
    private final Optional<String> group;
    private final long epoch;

    /**
     * The closed offsets and the failures since a snapshot in {@link CursorParts}, if it has one.
     */
    private @Nullable GroupCursor changes;

    /**
     * Creates a cursor at an offset.
     *
     * @param group empty for the group of a queue that has not had a consumer
     * @param epoch 0 for a cursor that is never stored
     */
    public GroupCursor(Standing standing, Optional<String> group, long epoch, long offset) {
        this(standing, group, epoch, new OpenOffsets(offset));
    }

    private GroupCursor(Standing standing, Optional<String> group, long epoch, OpenOffsets open) {
        this.standing = standing;
        this.group = group;
        this.epoch = epoch;
        this.open = open;
    }

    /** A cursor as it was read, with the highest epoch that its stream had given out by then. */
    public record Found(GroupCursor cursor, long highestEpoch) {}

    /** Reads the result of {@link #toBytes}. */
    public static Found read(byte[] bytes) {
        BinaryReader in = BinaryReader.record(bytes);
        int version = in.octet();
        if (version != VERSION) {
            throw MpregException.of(
                    ErrorCode.STORAGE_CORRUPT,
                    "the cursor of a stream has version "
                            + version
                            + ", which this release cannot read; run the release that wrote it");
        }
        Standing standing = Standing.values()[in.octet()];
        Optional<String> group = in.flag() ? Optional.of(in.text()) : Optional.empty();
        long epoch = in.number();
        long highestEpoch = in.number();
        long missed = in.number();
        long untold = in.number();
        GroupCursor cursor = new GroupCursor(standing, group, epoch, OpenOffsets.read(in));
        cursor.missed = missed;
        cursor.untold = untold;
        long offset = 0;
        while (in.hasMoreFields()) {
            offset += in.number();
            long counts = in.number();
            long age = in.number();
            cursor.failures.put(
                    offset,
                    Failures.ofCounts(
                            counts & ~UNREADABLE, (counts & UNREADABLE) == 0 ? age : ~age));
        }
        return new Found(cursor, highestEpoch);
    }

    /** Returns the stored form. */
    @SuppressWarnings("EnumOrdinal") // The order of the constants is part of the format.
    public byte[] toBytes(long highestEpoch) {
        return BinaryWriter.record(
                out -> {
                    out.octet(VERSION).octet(standing.ordinal()).flag(group.isPresent());
                    group.ifPresent(out::text);
                    out.number(epoch).number(highestEpoch).number(missed).number(untold);
                    open.write(out);
                    writeFailures(out);
                });
    }

    boolean isSmall() {
        return open.ranges() + failures.size() <= FEW;
    }

    /** Forgets the changes so far, and records the further ones or not. */
    void recordChanges(boolean records) {
        changes = records ? new GroupCursor(standing, group, epoch, open.lowest()) : null;
    }

    /** Returns the stored form of the recorded changes; null unless they are being recorded. */
    byte @Nullable [] changes(long highestEpoch) {
        if (changes == null) {
            return null;
        }
        changes.missed = missed;
        changes.untold = untold;
        return changes.toBytes(highestEpoch);
    }

    /** Brings a snapshot up to date with its changes. */
    void apply(GroupCursor later) {
        open.retain(later.open);
        failures.keySet().removeIf(offset -> open.ceiling(offset) != offset);
        failures.putAll(later.failures);
        missed = later.missed;
        untold = later.untold;
    }

    private void writeFailures(BinaryWriter out) {
        long last = 0;
        for (Map.Entry<Long, Failures> one : failures.entrySet()) {
            Failures failed = one.getValue();
            out.number(one.getKey() - last)
                    .number(
                            failed.counts()
                                    | (failed.unreadableSince().isPresent() ? UNREADABLE : 0))
                    .number(failed.unreadableSince().orElse(failed.retryAge()));
            last = one.getKey();
        }
    }

    /** Returns a cursor at another offset for the same group, which keeps its missed count. */
    public GroupCursor movedTo(long offset, Standing newStanding, long newEpoch) {
        GroupCursor moved = new GroupCursor(newStanding, group, newEpoch, offset);
        moved.missed = missed;
        return moved;
    }

    /** Returns this reserved cursor as the own one of a group. It has had no deliveries. */
    public GroupCursor claimedBy(String name, long newEpoch) {
        GroupCursor claimed =
                new GroupCursor(Standing.CLAIMED, Optional.of(name), newEpoch, open.lowest());
        if (group.isPresent()) {
            claimed.missed = missed;
            claimed.untold = untold;
        }
        return claimed;
    }

    public Standing standing() {
        return standing;
    }

    public Optional<String> group() {
        return group;
    }

    public long epoch() {
        return epoch;
    }

    /** Returns the lowest offset that the group has yet to settle. */
    public long lowest() {
        return open.lowest();
    }

    /** Returns the lowest offset from a given one on that the group has yet to settle. */
    public long lowest(long from) {
        return open.ceiling(from);
    }

    /** Returns the number of unsettled offsets from one up to, and without, another. */
    public long unsettled(long from, long to) {
        return open.count(from, to);
    }

    /** Returns the failed deliveries of an open offset. */
    public Failures failures(long offset) {
        return failures.isEmpty() ? Failures.NONE : failures.getOrDefault(offset, Failures.NONE);
    }

    void fail(long offset, Failures failed) {
        failures.put(offset, failed);
        if (changes != null) {
            changes.fail(offset, failed);
        }
    }

    void close(long from, long to) {
        if (changes != null) {
            changes.close(from, to);
        }
        open.close(from, to);
        if (!failures.isEmpty()) {
            failures.subMap(from, to).clear();
        }
    }

    /** Returns the offset from which on nothing has been settled or has failed. */
    long untouched() {
        return failures.isEmpty() ? open.tail() : Math.max(open.tail(), failures.lastKey() + 1);
    }
}
