package io.mpreg.engine.queue.state;

import io.mpreg.engine.queue.spi.StreamStore;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.zip.CRC32C;

/**
 * The records that store the cursor of one group number. Guarded by the queue's lock.
 *
 * <p>A small cursor is one record, the <i>head</i>. A large one is a snapshot in <i>parts</i>, and
 * a head that names them and holds the changes since. So a settlement is always one small, atomic
 * write. New parts take unused numbers and are stored before their head, and the old ones go after
 * it, so a crash leaves a whole cursor.
 *
 * <p>Such a head has: version, the numbers of the parts, the snapshot's checksum, and the changes
 * as a {@link GroupCursor}.
 */
final class CursorParts {

    private static final int VERSION = 2;

    /** The size of the changes from which a new snapshot replaces them. */
    private static final int MAX_CHANGE_BYTES = StreamStore.MAX_CURSOR_BYTES / 2;

    private final int group;

    /** The parts that the store may have. */
    private final Set<Integer> taken = new HashSet<>();

    /** The parts that the next head makes obsolete. */
    private final List<Integer> retired = new ArrayList<>();

    /** The parts that a start has found, until their head comes. */
    private final Map<Integer, byte[]> found = new HashMap<>();

    // The latest snapshot: its parts, those that the store has not confirmed, and its checksum.
    private final List<Integer> current = new ArrayList<>();
    private final Map<Integer, byte[]> unstored = new TreeMap<>();
    private long checksum;

    CursorParts(int group) {
        this.group = group;
    }

    /** Returns the write of a cursor's present state. */
    StreamGroups.Write write(GroupFeed feed, long highestEpoch) {
        GroupCursor cursor = feed.cursor();
        byte[] changes = cursor.isSmall() ? null : cursor.changes(highestEpoch);
        byte[] head =
                changes != null && changes.length <= MAX_CHANGE_BYTES
                        ? head(changes)
                        : snapshot(cursor, highestEpoch);
        List<Integer> obsolete = List.copyOf(retired);
        retired.clear();
        Map<Integer, byte[]> parts = unstored.isEmpty() ? Map.of() : new TreeMap<>(unstored);
        return new StreamGroups.Write(group, feed, head, !feed.isStored(), parts, obsolete);
    }

    /** Encodes the whole cursor, and returns its head. */
    private byte[] snapshot(GroupCursor cursor, long highestEpoch) {
        retired.addAll(current);
        current.clear();
        unstored.clear();
        byte[] whole = cursor.toBytes(highestEpoch);
        cursor.recordChanges(whole.length > StreamStore.MAX_CURSOR_BYTES);
        byte[] changes = cursor.changes(highestEpoch);
        if (changes == null) {
            return whole;
        }
        int number = group;
        for (int at = 0; at < whole.length; at += StreamStore.MAX_CURSOR_BYTES) {
            do {
                number += StreamStore.FIRST_PART;
            } while (!taken.add(number));
            int end = Math.min(whole.length, at + StreamStore.MAX_CURSOR_BYTES);
            current.add(number);
            unstored.put(number, Arrays.copyOfRange(whole, at, end));
        }
        checksum = checksum(whole);
        return head(changes);
    }

    private byte[] head(byte[] changes) {
        return BinaryWriter.record(
                out -> {
                    out.octet(VERSION).list(current, (part, to) -> to.number(part));
                    out.number(checksum).sized(changes);
                });
    }

    private static long checksum(byte[] bytes) {
        CRC32C sum = new CRC32C();
        sum.update(bytes);
        return sum.getValue();
    }

    /** Records that a write is stored, and that the removal of its obsolete parts has begun. */
    void stored(StreamGroups.Write write) {
        write.parts().forEach(unstored::remove);
        write.obsolete().forEach(taken::remove);
    }

    /** Records that the store may have the head of a write, or an earlier one. */
    void failed(StreamGroups.Write write) {
        retired.addAll(write.obsolete());
    }

    /** Takes a part that a start has found. The first write is a snapshot, which replaces it. */
    void found(int number, byte[] part) {
        found.put(number, part);
        taken.add(number);
        retired.add(number);
    }

    /**
     * Reads a head that a start has found. If damage has taken a part, the changes stand alone: the
     * group gets settled messages again, and skips none.
     */
    GroupCursor.Found read(byte[] head) {
        Map<Integer, byte[]> parts = Map.copyOf(found);
        found.clear();
        BinaryReader in = BinaryReader.record(head);
        if (in.octet() != VERSION) {
            return GroupCursor.read(head);
        }
        ByteArrayOutputStream joined = new ByteArrayOutputStream();
        for (long number : in.list(BinaryReader::number)) {
            joined.writeBytes(parts.getOrDefault((int) number, new byte[0]));
        }
        byte[] whole = joined.toByteArray();
        boolean intact = in.number() == checksum(whole);
        GroupCursor.Found changes = GroupCursor.read(in.sized());
        if (!intact) {
            return changes;
        }
        GroupCursor cursor = GroupCursor.read(whole).cursor();
        cursor.apply(changes.cursor());
        return new GroupCursor.Found(cursor, changes.highestEpoch());
    }
}
