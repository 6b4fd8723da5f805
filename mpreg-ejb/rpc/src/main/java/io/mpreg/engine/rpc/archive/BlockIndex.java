package io.mpreg.engine.rpc.archive;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.LongStream;

/** The numbers of the blocks that may have an id, in eight bytes for each id. Not thread-safe. */
final class BlockIndex {
    /** Each slot has the sum of an id in its upper half, and the number of a block in the lower. */
    private final long[][] buckets = new long[IdHash.BUCKETS][0];

    private final int[] sizes = new int[IdHash.BUCKETS];

    void add(IdHash id, int block) {
        int bucket = id.bucket();
        int size = sizes[bucket]++;
        if (size == buckets[bucket].length) {
            buckets[bucket] = Arrays.copyOf(buckets[bucket], size + 1 + size / 4);
        }
        buckets[bucket][size] = ((long) id.sum() << Integer.SIZE) | Integer.toUnsignedLong(block);
    }

    /** Returns the blocks that may have an id, newest first. */
    List<Integer> find(IdHash id) {
        List<Integer> blocks = new ArrayList<>(0);
        long[] slots = buckets[id.bucket()];
        for (int i = sizes[id.bucket()] - 1; i >= 0; i--) {
            if (sum(slots[i]) == id.sum()) {
                blocks.add((int) slots[i]);
            }
        }
        return blocks;
    }

    int[] sums(int bucket, IntPredicate blocks) {
        return slots(bucket, blocks).mapToInt(BlockIndex::sum).toArray();
    }

    void retain(IntPredicate blocks) {
        for (int bucket = 0; bucket < buckets.length; bucket++) {
            buckets[bucket] = slots(bucket, blocks).toArray();
            sizes[bucket] = buckets[bucket].length;
        }
    }

    private LongStream slots(int bucket, IntPredicate blocks) {
        return Arrays.stream(buckets[bucket], 0, sizes[bucket])
                .filter(slot -> blocks.test((int) slot));
    }

    private static int sum(long slot) {
        return (int) (slot >> Integer.SIZE);
    }
}
