package io.mpreg.engine.queue.state;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The deliverable copies, in the order of the queue's type. A selector takes copies from the
 * middle, and they return there, so no change may cost more in a deeper queue.
 */
abstract sealed class DeliveryOrder implements CopyLine.Order<Copy> {

    static DeliveryOrder of(boolean byPriority) {
        return byPriority ? new ByPriority() : new ByOrder(true);
    }

    @Override
    public final boolean isReady(Copy copy) {
        return copy.state == Copy.State.READY;
    }

    @Override
    public final Candidate describe(Copy copy) {
        return new Candidate(
                positionOf(copy),
                copy.ref,
                copy.id(),
                copy.sentAt,
                copy.terms.priority(),
                copy.size,
                copy.cached);
    }

    /** Visits the copies in order, including ended ones, until the sink returns false. */
    abstract boolean forEach(Predicate<Copy> sink);

    /** Visits the first ready copy of each priority. An order without priorities visits none. */
    void forEachPriorityHead(Consumer<Copy> sink) {}

    /** The receiver of copies and packed blocks, which it shares with the queue. */
    interface Sink {
        void addReady(Copy copy);

        void addPacked(byte group, long[] block);
    }

    /**
     * Shows all copies, including ended ones, and unpacks none. Packed blocks come in order, and
     * never change.
     */
    abstract void share(Sink into);

    /**
     * First in, first out. The first copies lie in a ring, and the rest of a deep queue in blocks.
     */
    private static final class ByOrder extends DeliveryOrder {

        private static final int RING_COPIES = 1024;

        private final CopyRing ring = new CopyRing();
        private final BlockRing blocks = new BlockRing();
        private final boolean packs;

        ByOrder(boolean packs) {
            this.packs = packs;
        }

        boolean isEmpty() {
            return ring.size() == 0 && blocks.size() == 0;
        }

        @Override
        public CopyPosition positionOf(Copy copy) {
            return new CopyPosition(0, copy.order);
        }

        @Override
        public void insert(Copy copy) {
            int count = blocks.size();
            if (count == 0
                    ? ring.size() < RING_COPIES || !ring.isLast(copy.order)
                    : copy.order < blocks.get(0).firstOrder) {
                insertInRing(copy);
            } else if (blocks.isLast(copy.order)) {
                if (count == 0 || blocks.get(count - 1).isFull()) {
                    blocks.insert(count++, new Block(copy, packs));
                }
                blocks.get(count - 1).add(copy);
            } else {
                insertInBlock(copy);
            }
        }

        private void insertInRing(Copy copy) {
            ring.insert(copy);
            if (ring.size() >= 2 * RING_COPIES) {
                Block tail = new Block(ring.get(ring.size() - Block.COPIES), false);
                for (int left = Block.COPIES; left > 0; left--) {
                    tail.add(ring.remove(ring.size() - left));
                }
                blocks.insert(0, tail);
            }
        }

        private void insertInBlock(Copy copy) {
            int at = blocks.after(copy.order);
            Block block = blocks.get(at);
            block.insert(copy);
            if (block.size() >= 2 * Block.COPIES) {
                blocks.insert(at, block.splitOffFront());
            }
        }

        @Override
        public @Nullable Copy peek() {
            return fillRing() ? ring.get(0) : null;
        }

        @Override
        public @Nullable Copy poll() {
            return fillRing() ? ring.remove(0) : null;
        }

        private boolean fillRing() {
            if (ring.size() == 0 && blocks.size() > 0) {
                // A packed block is unpacked into a new list, not into its own. The block is
                // probably in the heap's old generation, where even as garbage it would keep the
                // new Copy objects alive long after their delivery.
                blocks.remove(0).unpack().forEach(ring::insert);
            }
            return ring.size() > 0;
        }

        /*
         * A copy that has ended (expired, for example) is removed lazily, and may have the same
         * order number as the ready copy that is wanted. So the state is checked too.
         */
        @Override
        public @Nullable Copy remove(CopyPosition position) {
            long order = position.order();
            for (int i = ring.after(order - 1);
                    i < ring.size() && ring.get(i).order == order;
                    i++) {
                if (ring.get(i).state == Copy.State.READY) {
                    return ring.remove(i);
                }
            }
            for (int i = blocks.after(order - 1);
                    i < blocks.size() && blocks.get(i).firstOrder <= order;
                    i++) {
                Copy copy = blocks.get(i).remove(order);
                if (copy != null) {
                    if (blocks.get(i).size() == 0) {
                        blocks.remove(i);
                    }
                    return copy;
                }
            }
            return null;
        }

        @Override
        public void removeEnded() {
            ring.removeIf(copy -> copy.state != Copy.State.READY);
            blocks.removeIf(Block::removeEnded);
        }

        @Override
        boolean forEach(Predicate<Copy> sink) {
            return after(-1, true, sink);
        }

        @Override
        void share(Sink into) {
            for (int i = 0; i < ring.size(); i++) {
                into.addReady(ring.get(i));
            }
            for (int i = 0; i < blocks.size(); i++) {
                Block block = blocks.get(i);
                if (block.packed != null) {
                    into.addPacked(block.group, block.packed);
                } else {
                    block.copies.forEach(into::addReady);
                }
            }
        }

        @Override
        public boolean show(CopyPosition from, Predicate<Copy> sink) {
            return from.priority() < 0
                    || after(from.priority() > 0 ? -1 : from.order() - 1, false, sink);
        }

        /** Visits the copies after an order number. With {@code kept} the sink may keep them. */
        boolean after(long order, boolean kept, Predicate<Copy> sink) {
            for (int i = ring.after(order); i < ring.size(); i++) {
                if (!sink.test(ring.get(i))) {
                    return false;
                }
            }
            for (int i = blocks.after(order); i < blocks.size(); i++) {
                Block block = blocks.get(i);
                if (kept) {
                    block.visit();
                }
                for (int at = block.after(order); at < block.size(); at++) {
                    if (!sink.test(block.get(at))) {
                        return false;
                    }
                }
            }
            return true;
        }
    }

    /**
     * Consecutive copies of one group, at least one. A full block of packable copies becomes one
     * array of numbers. The copies of a deep queue outlive several collections, and the collector
     * would otherwise move and mark each of them.
     */
    private static final class Block {

        private static final int COPIES = 256;

        private final byte group;

        // The bounds of the order numbers.
        private long firstOrder;
        private long lastOrder;

        private final ArrayList<Copy> copies = new ArrayList<>(COPIES);
        private long @Nullable [] packed;

        /** False once a caller may hold the objects, which must then keep their identity. */
        private boolean packs;

        Block(Copy first, boolean packs) {
            this.firstOrder = first.order;
            this.group = first.group;
            this.packs = packs;
        }

        int size() {
            return packed != null ? COPIES : copies.size();
        }

        boolean isFull() {
            return size() >= COPIES;
        }

        Copy get(int at) {
            return packed != null
                    ? new Copy(packed, at * Copy.PACKED_LONGS, group)
                    : copies.get(at);
        }

        /** Returns the index of the first copy after an order number, or else the size. */
        int after(long order) {
            int low = 0;
            int high = order < firstOrder ? 0 : size();
            while (low < high) {
                int middle = (low + high) >>> 1;
                if (get(middle).order <= order) {
                    low = middle + 1;
                } else {
                    high = middle;
                }
            }
            return low;
        }

        void add(Copy copy) {
            copies.add(copy);
            lastOrder = copy.order;
            if (copies.size() == COPIES && packs && copies.stream().allMatch(Copy::isPackable)) {
                long[] numbers = new long[COPIES * Copy.PACKED_LONGS];
                for (int i = 0; i < COPIES; i++) {
                    copies.get(i).pack(numbers, i * Copy.PACKED_LONGS);
                }
                packed = numbers;
                copies.clear();
                copies.trimToSize();
            }
        }

        /** Adds a copy that is not the last. */
        void insert(Copy copy) {
            visit();
            copies.add(after(copy.order), copy);
            firstOrder = Math.min(firstOrder, copy.order);
        }

        Block splitOffFront() {
            List<Copy> first = copies.subList(0, COPIES);
            Block front = new Block(first.get(0), false);
            first.forEach(front::add);
            first.clear();
            firstOrder = copies.get(0).order;
            return front;
        }

        @Nullable Copy remove(long order) {
            visit();
            for (int at = after(order - 1); at < size() && get(at).order == order; at++) {
                if (get(at).state == Copy.State.READY) {
                    Copy copy = copies.remove(at);
                    // A selector can leave a few copies in each of many blocks. Shrink the list
                    // whenever its size reaches a power of two, so that those blocks stay small.
                    if (Integer.bitCount(copies.size()) == 1) {
                        copies.trimToSize();
                    }
                    return copy;
                }
            }
            return null;
        }

        /** Returns whether the block is empty afterwards. Packed copies are ready. */
        boolean removeEnded() {
            copies.removeIf(copy -> copy.state != Copy.State.READY);
            return size() == 0;
        }

        /** Keeps the copies unpacked from now on. */
        void visit() {
            if (packed != null) {
                copies.addAll(unpack());
                packed = null;
            }
            packs = false;
        }

        /** Returns the copies without changing the block. */
        List<Copy> unpack() {
            if (packed == null) {
                return copies;
            }
            List<Copy> unpacked = new ArrayList<>(COPIES);
            for (int at = 0; at < COPIES; at++) {
                unpacked.add(get(at));
            }
            return unpacked;
        }
    }

    /** Higher priority first. Its copies are never packed. */
    private static final class ByPriority extends DeliveryOrder {

        /** The bound of the work under the queue's lock if every message has its own priority. */
        private static final int MAX_HEADS = 1024;

        private final TreeMap<Integer, ByOrder> levels = new TreeMap<>(Comparator.reverseOrder());

        /** The level that became empty last, for the next new one. */
        private @Nullable ByOrder spare;

        @Override
        public CopyPosition positionOf(Copy copy) {
            return new CopyPosition(copy.terms.priority(), copy.order);
        }

        @Override
        public void insert(Copy copy) {
            Integer priority = copy.terms.priority();
            ByOrder level = levels.get(priority);
            if (level == null) {
                level = spare == null ? new ByOrder(false) : spare;
                spare = null;
                levels.put(priority, level);
            }
            level.insert(copy);
        }

        @Override
        public @Nullable Copy peek() {
            return levels.isEmpty() ? null : levels.firstEntry().getValue().peek();
        }

        @Override
        public @Nullable Copy poll() {
            var first = levels.firstEntry();
            if (first == null) {
                return null;
            }
            Copy copy = first.getValue().poll();
            if (first.getValue().isEmpty()) {
                spare = levels.remove(first.getKey());
            }
            return copy;
        }

        @Override
        public @Nullable Copy remove(CopyPosition position) {
            ByOrder level = levels.get(position.priority());
            if (level == null) {
                return null;
            }
            Copy copy = level.remove(position);
            if (level.isEmpty()) {
                spare = levels.remove(position.priority());
            }
            return copy;
        }

        @Override
        public void removeEnded() {
            levels.values().forEach(ByOrder::removeEnded);
            levels.values().removeIf(ByOrder::isEmpty);
        }

        @Override
        boolean forEach(Predicate<Copy> sink) {
            return show(CopyPosition.START, sink);
        }

        /*
         * Visits at most MAX_HEADS priorities. It begins with the lowest, because their messages
         * are the ones that starve, and so are likely to be the oldest.
         */
        @Override
        void forEachPriorityHead(Consumer<Copy> sink) {
            Predicate<Copy> untilReady =
                    copy -> {
                        if (isReady(copy)) {
                            sink.accept(copy);
                        }
                        return !isReady(copy);
                    };
            Iterator<ByOrder> lowest = levels.descendingMap().values().iterator();
            for (int left = MAX_HEADS; left > 0 && lowest.hasNext(); left--) {
                lowest.next().after(-1, false, untilReady);
            }
        }

        @Override
        void share(Sink into) {
            levels.values().forEach(level -> level.share(into));
        }

        @Override
        public boolean show(CopyPosition from, Predicate<Copy> sink) {
            return after(levels.tailMap(from.priority()), from.priority(), from.order() - 1, sink);
        }

        private static boolean after(
                Map<Integer, ByOrder> levels, long rank, long order, Predicate<Copy> sink) {
            for (Map.Entry<Integer, ByOrder> level : levels.entrySet()) {
                int priority = level.getKey();
                if (priority <= rank
                        && !level.getValue().after(priority == rank ? order : -1, false, sink)) {
                    return false;
                }
            }
            return true;
        }
    }

    /** New copies join at the tail; returned ones go to their old position. */
    private static final class CopyRing extends OrderedRing<Copy> {
        CopyRing() {
            super(16);
        }

        @Override
        protected long orderOf(Copy copy) {
            return copy.order;
        }
    }

    private static final class BlockRing extends OrderedRing<Block> {
        BlockRing() {
            super(1);
        }

        @Override
        protected long orderOf(Block block) {
            return block.lastOrder;
        }
    }
}
