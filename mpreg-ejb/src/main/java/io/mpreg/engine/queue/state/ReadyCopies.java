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
 * The ready copies of a group or of one consumer. Only the first copy of each ordering key is
 * deliverable; the others wait until it has ended. Guarded by the queue's lock.
 */
final class ReadyCopies {

    /** The number of ended copies that are never worth a pass over the queue. */
    private static final int FEW_ENDED = 1024;

    private final DeliveryOrder ready;
    private final Map<String, KeyQueue> byKey = new LinkedHashMap<>(0);

    /**
     * The number of live copies in {@link #ready}. Ended copies stay there until they reach the
     * head, or outnumber the live ones.
     */
    private int deliverable;

    /** The number of all copies in {@link #ready}. */
    private int held;

    private int behind;

    /** False in a subscription queue, where a key replaces messages instead. */
    private final boolean ordersByKey;

    ReadyCopies(boolean byPriority, boolean ordersByKey) {
        this.ordersByKey = ordersByKey;
        ready = DeliveryOrder.of(byPriority);
    }

    int size() {
        return deliverable + behind;
    }

    int deliverable() {
        return deliverable;
    }

    /** Adds a copy for the first time. */
    void add(Copy copy) {
        // Without consumers nothing takes the expired copies from the head.
        if (held - deliverable > deliverable + FEW_ENDED) {
            removeEnded();
        }
        if (claimKey(copy)) {
            insert(copy);
        } else {
            behind++;
        }
    }

    /** Frees the heap of the copies that have ended. */
    void removeEnded() {
        ready.removeEnded();
        held = deliverable;
    }

    /** Gives a copy its ordering key; returns false if it has to wait for its turn. */
    boolean claimKey(Copy copy) {
        if (copy.terms.orderingKey().isEmpty() || !ordersByKey) {
            return true;
        }
        String key = copy.terms.orderingKey().get();
        KeyQueue sameKey = byKey.get(key);
        if (sameKey == null) {
            byKey.put(key, new KeyQueue(copy));
        } else {
            sameKey.waiting.addLast(copy);
        }
        return sameKey == null;
    }

    /** Adds a copy that has claimed its ordering key before. */
    void putBack(Copy copy) {
        KeyQueue sameKey = copy.terms.orderingKey().map(byKey::get).orElse(null);
        if (sameKey == null || sameKey.current == copy) {
            insert(copy);
        } else {
            behind++;
        }
    }

    /** Removes and returns the next deliverable copy, which keeps its ordering key. */
    @Nullable Copy take() {
        while (deliverable > 0) {
            Copy copy = ready.poll();
            if (copy == null) {
                throw new IllegalStateException(deliverable + " deliverable copies are missing");
            }
            held--;
            if (copy.state == Copy.State.READY) {
                deliverable--;
                return copy;
            }
        }
        return null;
    }

    /**
     * Removes a copy that has ended, and passes its ordering key on.
     *
     * @param waited true if the copy was still queued here
     */
    void leave(Copy copy, boolean waited) {
        if (copy.terms.orderingKey().isEmpty() || !ordersByKey) {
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
            if (!next.state.hasEnded()) {
                sameKey.current = next;
                if (next.state == Copy.State.READY) {
                    behind--;
                    insert(next);
                }
                return;
            }
        }
        byKey.remove(key);
    }

    /** Visits the copies, deliverable ones first, until the sink returns false. */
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
     * Visits the copies after a position.
     *
     * @param sink gets the deliverable copies in order until it returns false
     * @param behind gets all copies that wait for their ordering key, unsorted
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

    /** Returns a new list of the copies, deliverable ones first. */
    List<Copy> all() {
        List<Copy> all = new ArrayList<>(size());
        forEach(all::add);
        return all;
    }

    private void insert(Copy copy) {
        ready.insert(copy);
        deliverable++;
        held++;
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
