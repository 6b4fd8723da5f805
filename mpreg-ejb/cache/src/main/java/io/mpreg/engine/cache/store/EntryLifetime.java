package io.mpreg.engine.cache.store;

import java.time.Duration;

/**
 * The expiry rule: an entry expires at its deadline or after the idle timeout.
 *
 * @param idle the idle timeout in nanoseconds
 */
record EntryLifetime(long idle) {

    /** Lifetimes of this length or more count as unlimited. */
    static final Duration ENDLESS = Duration.ofDays(36_500).minusSeconds(1);

    /** Returns the remaining nanoseconds of an entry that is accessed now. */
    long after(RegionEntry entry, long now) {
        return Math.min(idle, entry.attributes().lifeAt(now));
    }

    /** Returns whether there is an idle timeout. */
    boolean idles() {
        return idle != Long.MAX_VALUE;
    }
}
