package io.mpreg.engine.queue.state;

import io.mpreg.engine.queue.spi.BrowsePosition;
import java.util.Comparator;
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

    /** Visits the copies in order, including ended ones, until the sink returns false. */
    abstract boolean forEach(Predicate<Copy> sink);

    /** Visits the copies after a position until the sink returns false. */
    abstract void after(BrowsePosition place, Predicate<Copy> sink);

    /** First in, first out. */
    private static final class ByOrder extends DeliveryOrder {
        private final CopyRing ring = new CopyRing();

        @Override
        void insert(Copy copy) {
            ring.insert(copy);
        }

        @Override
        @Nullable Copy poll() {
            return ring.poll();
        }

        @Override
        boolean forEach(Predicate<Copy> sink) {
            return ring.forEach(sink);
        }

        @Override
        void after(BrowsePosition place, Predicate<Copy> sink) {
            ring.after(place.order(), sink);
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
}
