package io.mpreg.engine.queue.state;

import io.mpreg.engine.queue.spi.BrowsePosition;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The deliverable copies, in the order of the queue's type. */
abstract sealed class DeliveryOrder {

    static DeliveryOrder of(boolean byPriority) {
        return byPriority ? new ByPriority() : new ByOrder();
    }

    abstract void insert(Copy copy);

    /** Removes and returns the first copy. */
    abstract @Nullable Copy poll();

    /** Removes the copies that are no longer ready. The others keep their identity. */
    abstract void removeEnded();

    private static void removeEnded(CopyRing ring) {
        List<Copy> live = new ArrayList<>();
        for (Copy copy = ring.poll(); copy != null; copy = ring.poll()) {
            if (copy.state == Copy.State.READY) {
                live.add(copy);
            }
        }
        live.forEach(ring::insert);
    }

    /** Visits the copies in order, including ended ones, until the sink returns false. */
    abstract boolean forEach(Predicate<Copy> sink);

    /** Visits the copies after a position until the sink returns false. */
    abstract void after(BrowsePosition place, Predicate<Copy> sink);

    /**
     * First in, first out. The first copies lie in a ring, and the rest of a deep queue in blocks.
     */
    private static final class ByOrder extends DeliveryOrder {

        private static final int RING_COPIES = 1024;

        private final CopyRing ring = new CopyRing();
        private final ArrayDeque<Block> blocks = new ArrayDeque<>(0);

        @Override
        void insert(Copy copy) {
            if (belongsInLastBlock(copy)) {
                if (blocks.isEmpty() || blocks.getLast().isFull()) {
                    blocks.addLast(new Block(copy));
                }
                blocks.getLast().add(copy);
                return;
            }
            while (!blocks.isEmpty() && blocks.getFirst().firstOrder <= copy.order) {
                moveBlockToRing();
            }
            ring.insert(copy);
        }

        private boolean belongsInLastBlock(Copy copy) {
            return blocks.isEmpty()
                    ? ring.size() >= RING_COPIES && ring.isLast(copy.order)
                    : blocks.getLast().lastOrder <= copy.order;
        }

        private void moveBlockToRing() {
            // Not visit(): a dead block in the old generation would keep its young copies alive.
            blocks.removeFirst().unpack().forEach(ring::insert);
        }

        @Override
        @Nullable Copy poll() {
            if (ring.size() == 0 && !blocks.isEmpty()) {
                moveBlockToRing();
            }
            return ring.poll();
        }

        @Override
        void removeEnded() {
            DeliveryOrder.removeEnded(ring);
            blocks.removeIf(Block::removeEnded);
        }

        @Override
        boolean forEach(Predicate<Copy> sink) {
            return after(-1, sink);
        }

        @Override
        void after(BrowsePosition place, Predicate<Copy> sink) {
            after(place.order(), sink);
        }

        private boolean after(long order, Predicate<Copy> sink) {
            if (!ring.after(order, sink)) {
                return false;
            }
            for (Block block : blocks) {
                if (block.lastOrder > order) {
                    for (Copy copy : block.visit()) {
                        if (copy.order > order && !sink.test(copy)) {
                            return false;
                        }
                    }
                }
            }
            return true;
        }
    }

    /**
     * Consecutive copies of one group. A full block of packable copies becomes one array of
     * numbers. The copies of a deep queue outlive several collections, and the collector would
     * otherwise move and mark each of them.
     */
    private static final class Block {

        private static final int COPIES = 256;

        private final long firstOrder;
        private final byte group;
        private long lastOrder;
        private List<Copy> copies = new ArrayList<>(COPIES);
        private long @Nullable [] packed;

        /** True once a caller may hold the objects, which must then keep their identity. */
        private boolean visited;

        Block(Copy first) {
            this.firstOrder = first.order;
            this.group = first.group;
        }

        boolean isFull() {
            return packed != null || copies.size() == COPIES;
        }

        void add(Copy copy) {
            copies.add(copy);
            lastOrder = copy.order;
            if (copies.size() == COPIES && !visited && copies.stream().allMatch(Copy::isPackable)) {
                long[] numbers = new long[COPIES * Copy.PACKED_LONGS];
                for (int i = 0; i < COPIES; i++) {
                    copies.get(i).pack(numbers, i * Copy.PACKED_LONGS);
                }
                packed = numbers;
                copies = List.of();
            }
        }

        /** Returns whether the block is empty afterwards. Packed copies are ready. */
        boolean removeEnded() {
            if (packed != null) {
                return false;
            }
            copies.removeIf(copy -> copy.state != Copy.State.READY);
            return copies.isEmpty();
        }

        /** Returns the copies, which stay unpacked from now on. */
        List<Copy> visit() {
            copies = unpack();
            packed = null;
            visited = true;
            return copies;
        }

        /** Returns the copies without changing the block. */
        List<Copy> unpack() {
            long[] numbers = packed;
            if (numbers == null) {
                return copies;
            }
            List<Copy> unpacked = new ArrayList<>(COPIES);
            for (int at = 0; at < numbers.length; at += Copy.PACKED_LONGS) {
                unpacked.add(new Copy(numbers, at, group));
            }
            return unpacked;
        }
    }

    /** Higher priority first. */
    private static final class ByPriority extends DeliveryOrder {
        private final TreeMap<Integer, CopyRing> rings = new TreeMap<>(Comparator.reverseOrder());

        @Override
        void insert(Copy copy) {
            rings.computeIfAbsent(copy.terms.priority(), p -> new CopyRing()).insert(copy);
        }

        @Override
        @Nullable Copy poll() {
            var first = rings.firstEntry();
            if (first == null) {
                return null;
            }
            Copy copy = first.getValue().poll();
            if (first.getValue().size() == 0) {
                rings.remove(first.getKey());
            }
            return copy;
        }

        @Override
        void removeEnded() {
            rings.values().forEach(ring -> DeliveryOrder.removeEnded(ring));
            rings.values().removeIf(ring -> ring.size() == 0);
        }

        @Override
        boolean forEach(Predicate<Copy> sink) {
            for (CopyRing ring : rings.values()) {
                if (!ring.forEach(sink)) {
                    return false;
                }
            }
            return true;
        }

        @Override
        void after(BrowsePosition place, Predicate<Copy> sink) {
            boolean[] more = {true};
            Predicate<Copy> noting = copy -> more[0] = sink.test(copy);
            for (Map.Entry<Integer, CopyRing> ring : rings.entrySet()) {
                if (ring.getKey() <= place.rank() && more[0]) {
                    ring.getValue()
                            .after(ring.getKey() == place.rank() ? place.order() : -1, noting);
                }
            }
        }
    }

    /**
     * A ring buffer of copies in delivery order. New copies join at the tail; returned ones go to
     * their old position, which is near the head.
     */
    private static final class CopyRing {

        private static final int MIN_CAPACITY = 16;

        private @Nullable Copy[] slots = new @Nullable Copy[MIN_CAPACITY];
        private int head;
        private int size;

        int size() {
            return size;
        }

        void insert(Copy copy) {
            if (size == slots.length) {
                resize(slots.length * 2);
            }
            int at = place(copy.order);
            if (at < size / 2) {
                head = index(-1);
                size++;
                for (int i = 0; i < at; i++) {
                    slots[index(i)] = slots[index(i + 1)];
                }
            } else {
                for (int i = size; i > at; i--) {
                    slots[index(i)] = slots[index(i - 1)];
                }
                size++;
            }
            slots[index(at)] = copy;
        }

        @Nullable Copy poll() {
            Copy copy = slots[head];
            if (copy != null) {
                slots[head] = null;
                head = index(1);
                size--;
                if (slots.length > 1024 && size < slots.length / 8) {
                    resize(slots.length / 2);
                }
            }
            return copy;
        }

        /** Visits the copies in order until the sink returns false. */
        boolean forEach(Predicate<Copy> sink) {
            return after(-1, sink);
        }

        /** Visits the copies after an order number until the sink returns false. */
        boolean after(long order, Predicate<Copy> sink) {
            for (int i = place(order); i < size; i++) {
                Copy copy = slots[index(i)];
                if (copy != null && !sink.test(copy)) {
                    return false;
                }
            }
            return true;
        }

        /** Returns whether a copy with an order number would join at the tail. */
        boolean isLast(long order) {
            return size == 0 || orderAt(size - 1) <= order;
        }

        /*
         * Returns the insertion index for an order number.
         */
        private int place(long order) {
            if (isLast(order)) {
                return size;
            }
            int low = 0;
            int high = size - 1;
            while (low < high) {
                int middle = (low + high) >>> 1;
                if (orderAt(middle) <= order) {
                    low = middle + 1;
                } else {
                    high = middle;
                }
            }
            return low;
        }

        private long orderAt(int at) {
            Copy copy = slots[index(at)];
            return copy == null ? Long.MAX_VALUE : copy.order;
        }

        private int index(int at) {
            return head + at & slots.length - 1;
        }

        private void resize(int capacity) {
            @Nullable Copy[] other = new @Nullable Copy[capacity];
            for (int i = 0; i < size; i++) {
                other[i] = slots[index(i)];
            }
            slots = other;
            head = 0;
        }
    }
}
