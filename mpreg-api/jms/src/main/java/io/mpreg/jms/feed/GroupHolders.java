package io.mpreg.jms.feed;

import io.mpreg.api.Payload;
import io.mpreg.api.queue.pull.PullConsumer;
import io.mpreg.jms.link.Waits;
import io.mpreg.jms.source.Source;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The closed consumers of a session that has unsettled messages of a group. The node gives the rest
 * of a group only to the same consumer, so that stays open for the session's next one of the same
 * source.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class GroupHolders {
    private static final int MAX_KEPT = 16;

    // Guarded by this.
    private final Map<Source, PullConsumer<Payload>> kept = new HashMap<>();
    private final Set<Received> unsettled = new HashSet<>();

    synchronized void received(Received message) {
        unsettled.add(message);
    }

    void settled(Received message) {
        synchronized (this) {
            if (!unsettled.remove(message) || !unsettled.isEmpty()) {
                return;
            }
        }
        close();
    }

    /** Takes over a consumer, and returns false if it is not needed. */
    synchronized boolean keep(Source source, PullConsumer<Payload> consumer) {
        return source.isPlainQueue()
                && !unsettled.isEmpty()
                && kept.size() < MAX_KEPT
                && kept.putIfAbsent(source, consumer) == null;
    }

    synchronized Optional<PullConsumer<Payload>> take(Source source) {
        return Optional.ofNullable(kept.remove(source));
    }

    void close() {
        List<PullConsumer<Payload>> all;
        synchronized (this) {
            all = List.copyOf(kept.values());
            kept.clear();
            unsettled.clear();
        }
        all.forEach(consumer -> Waits.despiteInterrupt(consumer::close));
    }
}
