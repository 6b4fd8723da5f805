package io.mpreg.engine.queue.state;

import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * The next entries behind a place, each message once, of all that it is shown. Guarded by the
 * queue's lock as long as it is shown some.
 */
public final class BrowseSelection {

    private final int limit;
    private final BrowsePosition after;
    private final boolean byPriority;
    private final TreeMap<BrowsePosition, Copy> entries = new TreeMap<>();
    private final Map<Long, BrowsePosition> places = new HashMap<>();
    private boolean all = true;

    public BrowseSelection(int limit, BrowsePosition after, boolean byPriority) {
        this.limit = limit;
        this.after = after;
        this.byPriority = byPriority;
    }

    /** The entries in their order. */
    public Map<BrowsePosition, Copy> entries() {
        return entries;
    }

    /** Whether there were no more. */
    public boolean isComplete() {
        return all;
    }

    /** Takes an entry that can be delivered; false if those behind it are not wanted either. */
    public boolean offer(Copy entry) {
        return offer(
                new BrowsePosition(false, byPriority ? entry.terms.priority() : 0, entry.order),
                entry);
    }

    public boolean offer(BrowsePosition place, Copy entry) {
        if (place.compareTo(after) <= 0) {
            return true;
        }
        if (entries.size() >= limit && place.compareTo(entries.lastKey()) > 0) {
            all = false;
            return false;
        }
        BrowsePosition known = places.get(entry.ref);
        if (known != null && known.compareTo(place) <= 0) {
            return true;
        }
        if (known != null) {
            entries.remove(known);
        }
        entries.put(place, entry);
        places.put(entry.ref, place);
        if (entries.size() > limit) {
            places.remove(entries.pollLastEntry().getValue().ref);
            all = false;
        }
        return true;
    }
}
