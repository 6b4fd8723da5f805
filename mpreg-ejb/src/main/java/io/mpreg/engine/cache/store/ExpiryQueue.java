package io.mpreg.engine.cache.store;

import java.util.concurrent.ConcurrentSkipListSet;
import org.jspecify.annotations.Nullable;

/**
 * The entries whose life ends, by when it does.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
final class ExpiryQueue {

    private final ConcurrentSkipListSet<RegionEntry> byEnd =
            new ConcurrentSkipListSet<>(ExpiryQueue::compare);

    /** Whether there ever was one: most regions have none. */
    private volatile boolean used;

    private static int compare(RegionEntry a, RegionEntry b) {
        // By difference, because the clock's nanoseconds may overflow.
        int byDeadline = Long.signum(a.attributes().deadline() - b.attributes().deadline());
        return byDeadline != 0 ? byDeadline : Long.compare(a.version(), b.version());
    }

    void add(RegionEntry entry) {
        used = true;
        byEnd.add(entry);
    }

    void remove(RegionEntry entry) {
        if (entry.expires()) {
            byEnd.remove(entry);
        }
    }

    /** The one that ends first. */
    @Nullable RegionEntry first() {
        return used ? firstOf() : null;
    }

    private @Nullable RegionEntry firstOf() {
        // Not first(), which throws if another thread took the last one meanwhile.
        var entries = byEnd.iterator();
        return entries.hasNext() ? entries.next() : null;
    }
}
