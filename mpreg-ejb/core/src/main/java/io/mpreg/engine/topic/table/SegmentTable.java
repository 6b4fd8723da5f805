package io.mpreg.engine.topic.table;

import io.mpreg.engine.topic.SegmentKeys;
import io.mpreg.engine.topic.TopicName;
import io.mpreg.wire.name.SegmentMatcher;
import io.mpreg.wire.name.TopicGrammar;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Interns the segments of all patterns as reference-counted ids.
 *
 * <p>A segment that its {@link SegmentKeys keys} do not identify is also stored as bytes.
 *
 * <p><b>Threads.</b> One thread at a time changes the table or looks up ids; any number compare ids
 * with topics. {@link EpochReclaimer} delays the reuse of an id.
 */
final class SegmentTable {

    /** Log2 of the segments per chunk. */
    private static final int BITS = 6;

    private static final int CHUNK = 1 << BITS;
    private static final int MASK = CHUNK - 1;

    static final int STAR = 1;
    static final int HASH = 2;

    /** The id of a segment that no pattern contains. */
    static final int UNKNOWN = -1;

    private final SlotTable slots = new SlotTable(id -> mark(key(id)), false);
    private final IdSpace ids = new IdSpace(BITS, 1);

    private volatile long[][] keys = new long[4][];

    /** Second keys and text, in the chunks where some segment needs them. */
    private volatile long[][] seconds = new long[4][];

    private volatile byte[][][] names = new byte[4][][];
    private int[][] uses = new int[4][];
    private final long[] read = new long[TopicGrammar.MAX_SEGMENTS];

    SegmentTable() {
        open();
        keys[0][ids.take(1, 0)] = SegmentKeys.STAR;
        keys[0][ids.take(1, 0)] = SegmentKeys.HASH;
    }

    /** Returns a segment's {@link SegmentKeys key}. */
    long key(int id) {
        return key(keys, id);
    }

    /** Returns all keys, for repeated lookups. */
    long[][] keys() {
        return keys;
    }

    static long key(long[][] keys, int id) {
        return keys[id >>> BITS][id & MASK];
    }

    /** Returns whether an id stands for a topic's segment. Allocates nothing. */
    boolean is(int id, TopicName topic, int segment) {
        long key = topic.key(segment);
        return key(id) == key && (key > 0 || isLong(id, topic, segment));
    }

    private boolean isLong(int id, TopicName topic, int segment) {
        long second = topic.second(segment);
        return second(id) == second
                && (second > 0 || same(id, topic.value(), topic.start(segment)));
    }

    private long second(int id) {
        long[] chunk = seconds[id >>> BITS];
        return chunk.length == 0 ? 0 : chunk[id & MASK];
    }

    /** Looks up the ids of a pattern's segments and returns their number. */
    int find(String pattern, int[] into) {
        return read(pattern, into, false);
    }

    /** Interns a pattern's segments, adding a reference to each, and returns their number. */
    int intern(String pattern, int[] into) {
        return read(pattern, into, true);
    }

    private int read(String pattern, int[] into, boolean intern) {
        int count = SegmentKeys.of(pattern, read);
        int from = 0;
        for (int i = 0; i < count; i++) {
            into[i] = intern ? use(read[i], pattern, from) : find(read[i], pattern, from);
            from = SegmentMatcher.end(pattern, from) + 1;
        }
        return count;
    }

    /** The text counts only where the key does not identify the segment. */
    private int find(long key, String text, int from) {
        if (key == SegmentKeys.STAR) {
            return STAR;
        }
        if (key == SegmentKeys.HASH) {
            return HASH;
        }
        long second = key > 0 ? 0 : SegmentKeys.second(text, from);
        long mark = mark(key);
        long[] part = slots.part(mark);
        for (int at = SlotTable.place(part, mark); ; at = SlotTable.next(part, at)) {
            long slot = SlotTable.slot(part, at);
            if (slot == SlotTable.EMPTY) {
                return UNKNOWN;
            }
            int id = SlotTable.id(slot);
            if (SlotTable.tagged(slot, mark)
                    && id != 0
                    && key(id) == key
                    && second(id) == second
                    && (second >= 0 || same(id, text, from))) {
                return id;
            }
        }
    }

    private static long mark(long key) {
        return SlotTable.mark(key);
    }

    /** Compares a segment with the text at an offset. Allocates nothing. */
    private boolean same(int id, String text, int from) {
        byte[] name = names[id >>> BITS][id & MASK];
        boolean wide = name[0] == 0;
        int length = wide ? name.length / 2 : name.length;
        if (SegmentMatcher.end(text, from) - from != length) {
            return false;
        }
        for (int i = 0; i < length; i++) {
            int c =
                    wide
                            ? (name[2 * i + 1] & 0xFF) << 8 | (name[2 * i + 2] & 0xFF)
                            : name[i] & 0xFF;
            if (c != text.charAt(from + i)) {
                return false;
            }
        }
        return true;
    }

    private int use(long key, String text, int from) {
        int id = find(key, text, from);
        if (id == UNKNOWN) {
            open();
            id = ids.take(1, 0);
            int chunk = id >>> BITS;
            keys[chunk][id & MASK] = key;
            long second = key > 0 ? 0 : SegmentKeys.second(text, from);
            if (second != 0 && seconds[chunk].length == 0) {
                seconds[chunk] = new long[CHUNK];
            }
            if (second < 0 && names[chunk].length == 0) {
                names[chunk] = new byte[CHUNK][];
            }
            if (seconds[chunk].length > 0) {
                seconds[chunk][id & MASK] = second;
            }
            if (second < 0) {
                names[chunk][id & MASK] =
                        bytes(text.substring(from, SegmentMatcher.end(text, from)));
            }
            slots.add(mark(key), id, 0);
        }
        if (id > HASH) {
            uses[id >>> BITS][id & MASK]++;
        }
        return id;
    }

    /** Encodes as Latin-1 if possible, otherwise as a zero byte followed by UTF-16. */
    private static byte[] bytes(String segment) {
        if (segment.chars().allMatch(c -> c < 0x100)) {
            return segment.getBytes(StandardCharsets.ISO_8859_1);
        }
        byte[] wide = segment.getBytes(StandardCharsets.UTF_16BE);
        byte[] name = new byte[wide.length + 1];
        System.arraycopy(wide, 0, name, 1, wide.length);
        return name;
    }

    /**
     * Drops a reference. Returns whether it was the last; the segment is then unlisted, and {@link
     * #reclaim} must follow.
     */
    boolean release(int id) {
        if (id <= HASH || --uses[id >>> BITS][id & MASK] > 0) {
            return false;
        }
        slots.remove(mark(key(id)), id);
        return true;
    }

    /** Frees the id of a released segment. */
    void reclaim(int id) {
        int chunk = id >>> BITS;
        if (names[chunk].length > 0) {
            names[chunk][id & MASK] = NONE;
        }
        if (ids.give(id, 1)) {
            keys[chunk] = NO_KEYS;
            seconds[chunk] = NO_KEYS;
            names[chunk] = NO_NAMES;
            uses[chunk] = new int[0];
        }
    }

    private static final byte[] NONE = {};
    private static final long[] NO_KEYS = {};
    private static final byte[][] NO_NAMES = {};

    /** Makes room for the next id. */
    private void open() {
        int chunk = ids.next(1, 0);
        if (chunk == uses.length) {
            keys = Arrays.copyOf(keys, chunk * 2);
            seconds = Arrays.copyOf(seconds, chunk * 2);
            names = Arrays.copyOf(names, chunk * 2);
            uses = Arrays.copyOf(uses, chunk * 2);
        }
        long @Nullable [] there = keys[chunk];
        if (there == null || there.length == 0) {
            keys[chunk] = new long[CHUNK];
            seconds[chunk] = NO_KEYS;
            names[chunk] = NO_NAMES;
            uses[chunk] = new int[CHUNK];
        }
    }
}
