package io.mpreg.engine.queue.state;

import io.mpreg.engine.queue.spi.BrowsePosition;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Copies that wait for the consumers of a group, or for one consumer. Of each ordering key only the
 * first can be delivered; the others wait until it is done. Guarded by the queue's lock.
 */
final class ReadyCopies {

    private final DeliveryOrder ready;
    private final Map<String, KeyQueue> byKey = new LinkedHashMap<>(0);

    /** How many in {@link #ready} still wait; the others are left there until they come up. */
    private int deliverable;

    private int behind;

    ReadyCopies(boolean byPriority) {
        ready = DeliveryOrder.of(byPriority);
    }

    /** How many wait. */
    int size() {
        return deliverable + behind;
    }

    /** How many could be delivered now. */
    int deliverable() {
        return deliverable;
    }

    /** Takes in a copy that was not here before. */
    void add(Copy copy) {
        if (copy.terms.orderingKey().isPresent()) {
            String key = copy.terms.orderingKey().get();
            KeyQueue sameKey = byKey.get(key);
            if (sameKey != null) {
                sameKey.waiting.addLast(copy);
                behind++;
                return;
            }
            byKey.put(key, new KeyQueue(copy));
        }
        insert(copy);
    }

    /** Takes back a copy that was taken, or was put off after that. */
    void putBack(Copy copy) {
        insert(copy);
    }

    /** The next copy to be delivered, which leaves the line but keeps its ordering key. */
    @Nullable Copy take() {
        while (deliverable > 0) {
            Copy copy = ready.poll();
            if (copy == null) {
                throw new IllegalStateException(deliverable + " deliverable copies are missing");
            }
            if (copy.state == Copy.State.READY) {
                deliverable--;
                return copy;
            }
        }
        return null;
    }

    /**
     * Lets go of a copy for good: it has been marked as not waiting before.
     *
     * @param waited whether it waited here
     */
    void leave(Copy copy, boolean waited) {
        if (copy.terms.orderingKey().isEmpty()) {
            deliverable -= waited ? 1 : 0;
            return;
        }
        String key = copy.terms.orderingKey().get();
        KeyQueue sameKey = byKey.get(key);
        if (sameKey == null || sameKey.current != copy) {
            behind -= waited ? 1 : 0;
            return;
        }
        deliverable -= waited ? 1 : 0;
        Copy next;
        while ((next = sameKey.waiting.pollFirst()) != null) {
            if (next.state == Copy.State.READY) {
                behind--;
                sameKey.current = next;
                insert(next);
                return;
            }
        }
        byKey.remove(key);
    }

    /** Shows all that wait, the ones that can be delivered first, until the sink has enough. */
    void forEach(Predicate<Copy> sink) {
        Predicate<Copy> waiting = e -> e.state != Copy.State.READY || sink.test(e);
        if (ready.forEach(waiting)) {
            for (KeyQueue sameKey : byKey.values()) {
                for (Copy copy : sameKey.waiting) {
                    if (!waiting.test(copy)) {
                        return;
                    }
                }
            }
        }
    }

    /**
     * Shows those that wait behind a place.
     *
     * @param sink gets those that can be delivered, in their order, until it has enough
     * @param behind gets those behind another of their ordering key, in no order
     */
    void after(BrowsePosition place, Predicate<Copy> sink, Consumer<Copy> behind) {
        ready.after(place, e -> e.state != Copy.State.READY || sink.test(e));
        for (KeyQueue sameKey : byKey.values()) {
            for (Copy copy : sameKey.waiting) {
                if (copy.state == Copy.State.READY) {
                    behind.accept(copy);
                }
            }
        }
    }

    /** All that wait, the ones that can be delivered first. */
    List<Copy> all() {
        List<Copy> all = new ArrayList<>(size());
        forEach(all::add);
        return all;
    }

    private void insert(Copy copy) {
        ready.insert(copy);
        deliverable++;
    }

    /** The copies of one ordering key. */
    private static final class KeyQueue {
        private Copy current;
        private final ArrayDeque<Copy> waiting = new ArrayDeque<>(1);

        KeyQueue(Copy first) {
            current = first;
        }
    }
}
