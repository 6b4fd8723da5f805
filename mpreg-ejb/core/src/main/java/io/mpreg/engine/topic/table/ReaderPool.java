package io.mpreg.engine.topic.table;

import io.mpreg.engine.time.ThreadStripes;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * A pool with one reader for each running match.
 *
 * <p><b>Threads.</b> Thread-safe and non-blocking.
 */
final class ReaderPool {

    private static final int LANES = 32;
    private static final int TRIES = 4;

    private final Tree tree;
    private final AtomicReferenceArray<TableReader> own = new AtomicReferenceArray<>(LANES);
    private final AtomicReferenceArray<TableReader> shared = new AtomicReferenceArray<>(LANES);

    ReaderPool(Tree tree) {
        this.tree = tree;
    }

    /** Claims a reader, which the caller must {@linkplain TableReader#close close}. */
    TableReader begin() {
        int lane = ThreadStripes.current(LANES);
        TableReader lookup = own.getAcquire(lane);
        if (lookup != null && lookup.belongsTo(Thread.currentThread()) && lookup.begin()) {
            return lookup;
        }
        return search(lane);
    }

    private TableReader search(int lane) {
        Thread thread = Thread.currentThread();
        for (int i = 0; i < TRIES; i++) {
            int at = lane + i & LANES - 1;
            TableReader lookup = own.getAcquire(at);
            if (lookup == null || lookup.belongsTo(null)) {
                lookup = replace(own, at, lookup, new TableReader(tree, thread));
            }
            if (lookup.belongsTo(thread)) {
                if (lookup.begin()) {
                    return lookup;
                }
                // This is a nested match.
                break;
            }
        }
        for (int i = 0; i < TRIES; i++) {
            int at = lane + i & LANES - 1;
            TableReader lookup = shared.getAcquire(at);
            if (lookup == null) {
                lookup = replace(shared, at, null, new TableReader(tree, null));
            }
            if (lookup.begin()) {
                return lookup;
            }
        }
        // Too many threads or nested matches: use a temporary reader.
        TableReader more = new TableReader(tree, null);
        more.begin();
        return more.once();
    }

    /** Replaces a reader unless another thread did, and returns the winner. */
    private static TableReader replace(
            AtomicReferenceArray<TableReader> lanes,
            int at,
            @Nullable TableReader before,
            TableReader after) {
        TableReader there = lanes.compareAndExchange(at, before, after);
        if (there == before) {
            if (before != null) {
                before.leave();
            }
            return after;
        }
        after.leave();
        return there;
    }
}
