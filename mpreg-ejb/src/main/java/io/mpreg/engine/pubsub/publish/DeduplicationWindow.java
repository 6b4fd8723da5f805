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
 * The publications that were promised to be one message for each receiver, by their ids: for a
 * window of time, and at most {@value #MAX_IDS} of them, the oldest forgotten first.
 *
 * <p><b>Threads.</b> Guarded by the turn of the {@link io.mpreg.engine.pubsub.backlog.Sequencer}.
 */
final class DeduplicationWindow {

    static final int MAX_IDS = 100_000;

    /** What became of the first message with an id. */
    static final class First {
        final int matched;
        private final long end;

        /** Who keeps it, as of the last time that it was published. */
        StorageOutcomes keeping;

        private First(int matched, StorageOutcomes keeping, long end) {
            this.matched = matched;
            this.keeping = keeping;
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

    /** The first message with that id; null if there is none that is remembered. */
    @Nullable First find(Ulid id) {
        First first = firsts.get(id);
        return first == null || clock.nanos() - first.end >= 0 ? null : first;
    }

    /** Remembers the first message with an id. */
    void add(Ulid id, int matched, StorageOutcomes keeping) {
        long now = clock.nanos();
        firsts.remove(id);
        firsts.put(id, new First(matched, keeping, now + window));
        Iterator<First> oldest = firsts.values().iterator();
        while (oldest.hasNext()) {
            if (oldest.next().end - now > 0 && firsts.size() <= MAX_IDS) {
                return;
            }
            oldest.remove();
        }
    }
}
