package io.mpreg.engine.cache.store;

import java.util.concurrent.ConcurrentSkipListSet;
import org.jspecify.annotations.Nullable;

/**
 * The entries with a deadline, earliest first.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class ExpiryQueue {

    private final ConcurrentSkipListSet<RegionEntry> byEnd =
            new ConcurrentSkipListSet<>(ExpiryQueue::compare);

    /** Set by the first addition. Most regions never have a deadline. */
    private volatile boolean used;

    private static int compare(RegionEntry a, RegionEntry b) {
        // Compare by difference, because the monotonic clock may overflow.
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

    /** Returns the entry that expires first, or null. */
    @Nullable RegionEntry first() {
        return used ? firstOf() : null;
    }

    private @Nullable RegionEntry firstOf() {
        // Not first(), which throws if another thread took the last one meanwhile.
        var entries = byEnd.iterator();
        return entries.hasNext() ? entries.next() : null;
    }
}
