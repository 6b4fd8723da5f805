package io.mpreg.engine.queue.state;

import io.mpreg.engine.queue.spi.BrowsePosition;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * Collects the first copies after a browse position, one per message. Filled under the queue's lock
 * and read after it.
 */
public final class BrowseSelection {

    private final int limit;
    private final BrowsePosition after;
    private final boolean byPriority;
    private final TreeMap<BrowsePosition, Copy> entries = new TreeMap<>();
    private final Map<Long, BrowsePosition> places = new HashMap<>();
    private boolean all = true;

    BrowseSelection(int limit, BrowsePosition after, boolean byPriority) {
        this.limit = limit;
        this.after = after;
        this.byPriority = byPriority;
    }

    /** Returns the copies in browse order. */
    public Map<BrowsePosition, Copy> entries() {
        return entries;
    }

    /** Returns whether no further message follows. */
    public boolean isComplete() {
        return all;
    }

    /** Offers a copy that is not delayed; returns false if later ones cannot fit either. */
    boolean offer(Copy copy) {
        return offer(
                new BrowsePosition(false, byPriority ? copy.terms.priority() : 0, copy.order),
                copy);
    }

    boolean offer(BrowsePosition place, Copy copy) {
        if (place.compareTo(after) <= 0) {
            return true;
        }
        if (entries.size() >= limit && place.compareTo(entries.lastKey()) > 0) {
            all = false;
            return false;
        }
        BrowsePosition known = places.get(copy.ref);
        if (known != null && known.compareTo(place) <= 0) {
            return true;
        }
        if (known != null) {
            entries.remove(known);
        }
        entries.put(place, copy);
        places.put(copy.ref, place);
        if (entries.size() > limit) {
            places.remove(entries.pollLastEntry().getValue().ref);
            all = false;
        }
        return true;
    }
}
