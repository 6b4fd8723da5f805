package io.mpreg.engine.pubsub.publish;

import io.mpreg.api.Ulid;
import io.mpreg.engine.pubsub.deliver.StorageOutcomes;
import io.mpreg.engine.time.Clock;
import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The ids of recent EXACTLY_ONCE publications. Ids expire after the window; beyond {@value
 * #MAX_IDS} ids the oldest are evicted.
 *
 * <p><b>Threads.</b> Guarded by the sequencer lock.
 */
final class DeduplicationWindow {

    static final int MAX_IDS = 100_000;

    /** The result of the first publication with an id. */
    static final class First {
        final int matched;
        private final long end;

        /** The outcomes of the latest publication with the id. */
        StorageOutcomes outcomes;

        private First(int matched, StorageOutcomes outcomes, long end) {
            this.matched = matched;
            this.outcomes = outcomes;
            this.end = end;
        }
    }

    private final long window;
    private final Clock clock;
    private final Map<Ulid, First> firsts = new LinkedHashMap<>(0);

    DeduplicationWindow(Duration window, Clock clock) {
        this.window = window.toNanos();
        this.clock = clock;
    }

    /** Returns the first publication with an id; null if none is in the window. */
    @Nullable First find(Ulid id) {
        First first = firsts.get(id);
        return first == null || clock.nanos() - first.end >= 0 ? null : first;
    }

    /** Remembers the first message with an id. */
    void add(Ulid id, int matched, StorageOutcomes outcomes) {
        long now = clock.nanos();
        firsts.remove(id);
        firsts.put(id, new First(matched, outcomes, now + window));
        Iterator<First> oldest = firsts.values().iterator();
        while (oldest.hasNext()) {
            if (oldest.next().end - now > 0 && firsts.size() <= MAX_IDS) {
                return;
            }
            oldest.remove();
        }
    }
}
