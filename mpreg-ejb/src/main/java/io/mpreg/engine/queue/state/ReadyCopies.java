package io.mpreg.engine.queue.state;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Copies that wait for the consumers of a group, or for one consumer. Of each ordering key only the
 * first can be delivered; the others wait until it is done. Guarded by the queue's lock.
 */
public final class ReadyCopies {

    private final DeliveryOrder ready;
    private final Map<String, KeyQueue> lanes = new HashMap<>(0);

    /** How many in {@link #ready} still wait; the others are left there until they come up. */
    private int deliverable;

    private int behind;

    public ReadyCopies(boolean byPriority) {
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
    void add(Copy entry) {
        entry.state = Copy.Place.WAITING;
        if (entry.terms.orderingKey().isPresent()) {
            String key = entry.terms.orderingKey().get();
            KeyQueue lane = lanes.get(key);
            if (lane != null) {
                lane.waiting.addLast(entry);
                behind++;
                return;
            }
            lanes.put(key, new KeyQueue(entry));
        }
        insert(entry);
    }

    /** Takes back a copy that was taken, or was put off after that. */
    void putBack(Copy entry) {
        entry.state = Copy.Place.WAITING;
        insert(entry);
    }

    /** The next copy to be delivered, which leaves the line but keeps its ordering key. */
    @Nullable Copy take() {
        while (deliverable > 0) {
            Copy entry = ready.poll();
            if (entry == null) {
                throw new IllegalStateException("the line lost " + deliverable + " entries");
            }
            if (entry.state == Copy.Place.WAITING) {
                deliverable--;
                return entry;
            }
        }
        return null;
    }

    /**
     * Lets go of a copy for good: it has been marked as not waiting before.
     *
     * @param waited whether it waited here
     */
    void leave(Copy entry, boolean waited) {
        if (entry.terms.orderingKey().isEmpty()) {
            deliverable -= waited ? 1 : 0;
            return;
        }
        String key = entry.terms.orderingKey().get();
        KeyQueue lane = lanes.get(key);
        if (lane == null || lane.current != entry) {
            behind -= waited ? 1 : 0;
            return;
        }
        deliverable -= waited ? 1 : 0;
        Copy next;
        while ((next = lane.waiting.pollFirst()) != null) {
            if (next.state == Copy.Place.WAITING) {
                behind--;
                lane.current = next;
                insert(next);
                return;
            }
        }
        lanes.remove(key);
    }

    /** Shows all that wait, the ones that can be delivered first, until the sink has enough. */
    public void forEach(Predicate<Copy> sink) {
        Predicate<Copy> waiting = e -> e.state != Copy.Place.WAITING || sink.test(e);
        if (ready.forEach(waiting)) {
            for (KeyQueue lane : lanes.values()) {
                for (Copy entry : lane.waiting) {
                    if (!waiting.test(entry)) {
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
    public void after(BrowsePosition place, Predicate<Copy> sink, Consumer<Copy> behind) {
        ready.after(place, e -> e.state != Copy.Place.WAITING || sink.test(e));
        for (KeyQueue lane : lanes.values()) {
            for (Copy entry : lane.waiting) {
                if (entry.state == Copy.Place.WAITING) {
                    behind.accept(entry);
                }
            }
        }
    }

    /** All that wait, the ones that can be delivered first. */
    public List<Copy> all() {
        List<Copy> all = new ArrayList<>(size());
        forEach(all::add);
        return all;
    }

    private void insert(Copy entry) {
        ready.insert(entry);
        deliverable++;
    }

    /** The copies of one ordering key. */
    private static final class KeyQueue {
        private Copy current;
        private final ArrayDeque<Copy> waiting = new ArrayDeque<>(4);

        KeyQueue(Copy first) {
            current = first;
        }
    }
}
