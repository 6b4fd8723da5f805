package io.mpreg.engine.topic.table;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The nodes of the trie, as int records in chunks. Each node has a reference to its values; wide
 * records have a second one for a trailing '#'.
 *
 * <pre>
 * int     0                  1              2              3              4         5, 6  7
 * inner   parent             flags          segment        mask           patterns  mark  -
 * leaf    n, HASHED, parent  -              segment        tail 0 ...                     tail 4
 * narrow  n, HASHED, parent  segments 0, 1  segments 2, 3  segments 4, 5
 * </pre>
 *
 * <p>The mask summarizes the children, which are found through {@link SlotTable}; the mark belongs
 * to the edge to the node. A leaf stands for one pattern, whose last n segments are its tail. Up to
 * {@link #MAX_GROUP} leaves share an edge and have adjacent ids. Their records are narrow if every
 * pattern has at most {@link #WHOLE} segments with small ids. A narrow record holds the whole
 * pattern, so it can be verified without further reads. Odd chunks hold the narrow records.
 *
 * <p><b>Threads.</b> One writer at a time; any number of concurrent readers. {@link EpochReclaimer}
 * protects readers. A node's parent, segment and tail never change.
 */
final class NodeSlab {

    /** Log2 of the maximum number of nodes per chunk. */
    static final int BITS = 9;

    private static final int CHUNK = 1 << BITS;
    private static final int PLACE = CHUNK - 1;

    /** The minimum growth of a chunk, in nodes. */
    private static final int STEP = 8;

    /** Log2 of the ints in a narrow record; wide records have twice as many ints. */
    private static final int WIDTH = 2;

    /** The highest segment id that fits into a narrow record. */
    private static final int NUMBERS = (1 << 16) - 1;

    /** The segment capacity of a narrow record. */
    static final int WHOLE = 6;

    static final int HEAD = 0;
    static final int INFO = 1;
    private static final int SEGMENT = 2;
    static final int MASK = 3;

    /** Field of an inner node: the number of patterns that end at or below it. */
    static final int PATTERNS = 4;

    private static final int MARK = 5;

    /** The offset of the tail in a wide leaf. */
    private static final int WIDE_TAIL = 3;

    /** The offset of the pattern in a narrow leaf. */
    private static final int PATTERN = 1;

    /** The maximum number of segments in a tail. */
    static final int MAX_TAIL = 5;

    static final int MAX_GROUP = IdSpace.MAX_RANGE;

    /** Head flag of a leaf whose tail contains '#'. */
    static final int HASHED = 1 << 27;

    /** The bit offset in the head of the tail length plus one; inner nodes have 0 there. */
    static final int TAIL = 28;

    /** INFO flags of an inner node: a pattern ends here, or here with a trailing '#'. */
    static final int TERMINAL = 1;

    static final int TRAILING_HASH = 2;

    private static final VarHandle INTS = MethodHandles.arrayElementVarHandle(int[].class);
    private static final VarHandle VALUES = MethodHandles.arrayElementVarHandle(Object[].class);

    private final IdSpace ids = new IdSpace(BITS, 2);
    private volatile int[] @Nullable [] records = new int[4][];
    private volatile @Nullable Object[] @Nullable [] valueChunks = new Object[4][];

    /** The position of each node or leaf group among its parent's children. */
    private int[] @Nullable [] positions = new int[4][];

    /** The children of inner nodes; none where records are narrow. */
    private @Nullable Children[] @Nullable [] children = new Children[4][];

    // ---- reading

    /** Returns the chunk that holds a node. */
    int[] chunk(int node) {
        int[] chunk = records[node >>> BITS];
        if (chunk == null) {
            throw new IllegalStateException("node " + node + " does not exist");
        }
        return chunk;
    }

    /** Returns 1 if a node's record is narrow, else 0. */
    static int narrow(int node) {
        return node >>> BITS & 1;
    }

    /** Returns the number of ints in a node's record. */
    static int width(int node) {
        return 2 << WIDTH >> narrow(node);
    }

    /** Returns a node's offset in its chunk. */
    static int base(int node) {
        return (node & PLACE) << (WIDTH + 1) >> narrow(node);
    }

    /** Returns the parent from a record. */
    static int parent(int[] chunk, int base) {
        return chunk[base] & Tree.NODE;
    }

    /** Returns the segment from a record. */
    static int segment(int[] chunk, int base, int node) {
        return narrow(node) == 0
                ? chunk[base + SEGMENT]
                : whole(chunk, base, depth(chunk, base) - 1);
    }

    /** Returns a pattern segment from a narrow record; 0 past the end. */
    static int whole(int[] chunk, int base, int index) {
        return chunk[base + PATTERN + (index >> 1)] >>> ((~index & 1) << 4) & NUMBERS;
    }

    /** Returns the number of segments before the tail in a narrow record. */
    static int depth(int[] chunk, int base) {
        int length = WHOLE;
        while (length > 0 && whole(chunk, base, length - 1) == 0) {
            length--;
        }
        return length - tail(chunk[base + HEAD]);
    }

    /** Returns the index at which a leaf's tail starts; see {@link #tail}. */
    static int tailAt(int[] chunk, int base, int narrow) {
        return narrow == 0 ? WIDE_TAIL : depth(chunk, base);
    }

    /** Returns a segment from a leaf's record. */
    static int tail(int[] chunk, int base, int narrow, int at) {
        return narrow == 0 ? chunk[base + at] : whole(chunk, base, at);
    }

    /** Reads a mutable field. */
    static int read(int[] chunk, int at) {
        return (int) INTS.getAcquire(chunk, at);
    }

    int get(int node, int field) {
        return read(chunk(node), base(node) + field);
    }

    /**
     * Returns the content of an {@link PatternEnds end}: null, one value, or a {@link ValueSet}.
     */
    @Nullable Object stored(int end) {
        @Nullable Object[] chunk = valueChunks[PatternEnds.node(end) >>> BITS];
        return chunk == null ? null : VALUES.getAcquire(chunk, valueIndex(end));
    }

    /** Returns the index of an end's value reference in its chunk. */
    private static int valueIndex(int end) {
        return ((end & PLACE) << 1 >> narrow(end)) + (PatternEnds.isTrailingHash(end) ? 1 : 0);
    }

    /** Prefetches adjacent leaves and their value references. The result is meaningless. */
    int touch(int first, int count) {
        int[] chunk = chunk(first);
        int base = base(first);
        int last = base + (count - 1) * width(first);
        @Nullable Object[] stored = valueChunks[first >>> BITS];
        int some = stored == null || stored[valueIndex(first)] == null ? 0 : 1;
        return chunk[base] + chunk[(base + last) >>> 1] + chunk[last + 1] + some;
    }

    /** Prefetches an inner node and the value reference of its trailing '#'. */
    int touchInner(int node) {
        return chunk(node)[base(node)] + (stored(PatternEnds.trailingHash(node)) == null ? 0 : 1);
    }

    /** Returns the {@link EdgeHints hint} of an inner node. */
    int mask(int node) {
        return get(node, MASK);
    }

    /** Returns the mark of the edge to an inner node. */
    long mark(int node) {
        int[] chunk = chunk(node);
        int base = base(node) + MARK;
        return (long) chunk[base] << 32 | (chunk[base + 1] & 0xFFFFFFFFL);
    }

    boolean isLeaf(int node) {
        return get(node, HEAD) >>> TAIL != 0;
    }

    /** Returns the tail length from a leaf's head. */
    static int tail(int head) {
        return (head >>> TAIL) - 1;
    }

    // ---- writing

    /**
     * Creates an unlinked inner node.
     *
     * @param mark the mark of its future edge
     */
    int inner(int parent, int segment, long mark) {
        int node = create(1, 0);
        int[] chunk = chunk(node);
        int base = base(node);
        Arrays.fill(chunk, base, base + width(node), 0);
        chunk[base + HEAD] = parent;
        chunk[base + SEGMENT] = segment;
        chunk[base + MARK] = (int) (mark >>> 32);
        chunk[base + MARK + 1] = (int) mark;
        @Nullable Children[] listed = children[node >>> BITS];
        if (listed != null) {
            listed[node & PLACE] = new Children();
        }
        return node;
    }

    /**
     * Allocates adjacent ids for leaves.
     *
     * @param numbers the bitwise OR of their segment ids
     * @param longest the number of segments in the longest pattern
     */
    int leaves(int size, int numbers, int longest) {
        return create(size, numbers <= NUMBERS && longest <= WHOLE ? 1 : 0);
    }

    /**
     * Writes an unlinked leaf.
     *
     * @param path the segments of its pattern
     * @param depth the number of segments before its tail
     */
    void leaf(int leaf, int parent, int[] path, int depth, int length, Object stored) {
        int[] chunk = chunk(leaf);
        int base = base(leaf);
        int head = parent | (length - depth + 1) << TAIL;
        for (int i = depth; i < length; i++) {
            head |= path[i] == SegmentTable.HASH ? HASHED : 0;
        }
        chunk[base + HEAD] = head;
        if (narrow(leaf) == 0) {
            chunk[base + SEGMENT] = path[depth - 1];
            System.arraycopy(path, depth, chunk, base + WIDE_TAIL, length - depth);
        } else {
            for (int i = 0; i < WHOLE; i += 2) {
                chunk[base + PATTERN + (i >> 1)] =
                        (i < length ? path[i] << 16 : 0) | (i + 1 < length ? path[i + 1] : 0);
            }
        }
        store(leaf, stored);
    }

    /** Copies a leaf's tail and returns its length. */
    int tail(int leaf, int[] into, int at) {
        int[] chunk = chunk(leaf);
        int base = base(leaf);
        int length = tail(chunk[base + HEAD]);
        int from = tailAt(chunk, base, narrow(leaf));
        for (int i = 0; i < length; i++) {
            into[at + i] = tail(chunk, base, narrow(leaf), from + i);
        }
        return length;
    }

    /** Returns one segment of a leaf's tail. */
    int tail(int leaf, int index) {
        int[] chunk = chunk(leaf);
        int base = base(leaf);
        return tail(chunk, base, narrow(leaf), tailAt(chunk, base, narrow(leaf)) + index);
    }

    void set(int node, int field, int value) {
        INTS.setRelease(chunk(node), base(node) + field, value);
    }

    int parent(int node) {
        return parent(chunk(node), base(node));
    }

    int segment(int node) {
        return segment(chunk(node), base(node), node);
    }

    int position(int node) {
        int[] chunk = positions[node >>> BITS];
        return chunk == null ? 0 : chunk[node & PLACE];
    }

    void position(int node, int position) {
        int[] chunk = positions[node >>> BITS];
        if (chunk != null) {
            chunk[node & PLACE] = position;
        }
    }

    /** Returns the children of an inner node. */
    Children children(int node) {
        @Nullable Children[] listed = children[node >>> BITS];
        Children found = listed == null ? null : listed[node & PLACE];
        if (found == null) {
            throw new IllegalStateException("node " + node + " has no children");
        }
        return found;
    }

    void store(int end, @Nullable Object stored) {
        @Nullable Object[] chunk = valueChunks[PatternEnds.node(end) >>> BITS];
        if (chunk != null) {
            VALUES.setRelease(chunk, valueIndex(end), stored);
        }
    }

    /** Frees adjacent nodes that no reader can reach. */
    void reclaim(int first, int size) {
        int chunk = first >>> BITS;
        @Nullable Children[] listed = children[chunk];
        for (int node = first; node < first + size; node++) {
            store(node, null);
            if (listed != null) {
                store(PatternEnds.trailingHash(node), null);
                listed[node & PLACE] = null;
            }
        }
        if (ids.give(first, size)) {
            records[chunk] = null;
            valueChunks[chunk] = null;
            positions[chunk] = null;
            children[chunk] = null;
            return;
        }
        int needed = ids.needed(chunk) + STEP;
        if (needed * 3 < size(chunk) * 2) {
            resize(chunk, needed);
        }
    }

    /** Returns the node capacity of a chunk. */
    private int size(int chunk) {
        int[] there = records[chunk];
        return there == null ? 0 : there.length / width(chunk << BITS);
    }

    private int create(int size, int narrow) {
        int chunk = ids.next(size, narrow);
        if (chunk > Tree.NODE >>> BITS) {
            throw new IllegalStateException(
                    "there are " + ids.size() + " nodes, which is the limit");
        }
        if (chunk >= records.length) {
            valueChunks = Arrays.copyOf(valueChunks, chunk * 2);
            records = Arrays.copyOf(records, chunk * 2);
            positions = Arrays.copyOf(positions, chunk * 2);
            children = Arrays.copyOf(children, chunk * 2);
        }
        int first = ids.take(size, narrow);
        int needed = (first & PLACE) + size;
        if (needed > size(chunk)) {
            resize(chunk, Math.min(CHUNK, needed + Math.max(STEP, needed >> 4)));
        }
        return first;
    }

    /*
     * A reader that holds the old chunk started before any change to the new one. A reader that reaches an added node has read an edge to it, and so sees the new chunk. A reader at a node that was cut off retries (see TableReader).
     */
    private void resize(int chunk, int size) {
        int[] @Nullable [] allRecords = records;
        @Nullable Object[] @Nullable [] allValueChunks = valueChunks;
        int[] there = allRecords[chunk];
        @Nullable Object[] stored = allValueChunks[chunk];
        int[] listed = positions[chunk];
        int references = size << 1 >> narrow(chunk << BITS);
        allValueChunks[chunk] =
                stored == null ? new Object[references] : Arrays.copyOf(stored, references);
        int ints = size * width(chunk << BITS);
        allRecords[chunk] = there == null ? new int[ints] : Arrays.copyOf(there, ints);
        positions[chunk] = listed == null ? new int[size] : Arrays.copyOf(listed, size);
        if (narrow(chunk << BITS) == 0) {
            @Nullable Children[] lists = children[chunk];
            children[chunk] = lists == null ? new Children[size] : Arrays.copyOf(lists, size);
        }
        // These volatile writes publish the chunk.
        valueChunks = allValueChunks;
        records = allRecords;
    }

    boolean exists(int node) {
        return ids.taken(node);
    }
}
