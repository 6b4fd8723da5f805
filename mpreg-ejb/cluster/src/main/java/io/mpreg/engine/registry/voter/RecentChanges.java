package io.mpreg.engine.registry.voter;

import io.mpreg.engine.registry.state.Delta;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/**
 * The latest changes of the registry, from which a leader answers the nodes that are nearly
 * current. Guarded by the leader's lock.
 */
final class RecentChanges {
    /** The limit; a node that needs an older change gets the whole content. */
    private static final long MAX_BYTES = 4 << 20;

    private final ArrayDeque<Delta> deltas = new ArrayDeque<>();
    private long bytes;

    /** The index after which all changes are here. */
    private long floor;

    RecentChanges(long index) {
        floor = index;
    }

    void add(Delta delta) {
        deltas.add(delta);
        bytes += delta.weight();
        while (bytes > MAX_BYTES) {
            Delta oldest = deltas.remove();
            bytes -= oldest.weight();
            floor = oldest.index();
        }
    }

    /** Returns the changes from one index to the last; empty if some are gone. */
    Optional<Delta> between(long index, long last) {
        if (index < floor || index > last) {
            return Optional.empty();
        }
        ArrayDeque<Delta> later = new ArrayDeque<>();
        for (Iterator<Delta> newest = deltas.descendingIterator(); newest.hasNext(); ) {
            Delta delta = newest.next();
            if (delta.index() <= index) {
                break;
            }
            later.addFirst(delta);
        }
        return Optional.of(Delta.of(List.copyOf(later), last));
    }
}
