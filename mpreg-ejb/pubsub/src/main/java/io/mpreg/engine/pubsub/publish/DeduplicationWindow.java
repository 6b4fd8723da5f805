package io.mpreg.engine.pubsub.publish;

import io.mpreg.api.Ulid;
import io.mpreg.engine.memory.MemoryAccount;
import io.mpreg.engine.memory.MemoryBudget;
import io.mpreg.engine.pubsub.deliver.StorageOutcomes;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.time.Clock;
import io.mpreg.engine.time.MessageSeries;
import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * The ids of recent EXACTLY_ONCE publications. Ids expire after the window. Beyond {@value
 * #MAX_IDS} ids or a quarter of the node's memory, the oldest are evicted and counted. The account
 * is not reclaimable, so a shortage elsewhere does not weaken the guarantee. Of a {@link
 * MessageSeries} only the latest id is kept, and it does not expire.
 *
 * <p><b>Threads.</b> Guarded by the sequencer lock, except {@link #evicted}.
 */
final class DeduplicationWindow {

    static final int MAX_IDS = 100_000;

    /** Approximate heap of an id with its map entry. */
    private static final long ID_BYTES = 128;

    /** Approximate heap of the outcome of one storing listener. */
    private static final long LISTENER_BYTES = 128;

    /**
     * The result of the first publication with an id.
     *
     * @param listeners the outcomes of the latest publication with the id
     * @param end the expiry on the monotonic clock
     */
    record First(int matched, StorageOutcomes.Listeners listeners, long end) {
        long bytes() {
            return ID_BYTES + LISTENER_BYTES * listeners.size();
        }
    }

    private static final First OVERTAKEN = new First(0, new StorageOutcomes().ofListeners(), 0);

    private final long window;
    private final Clock clock;
    private final MemoryAccount account;
    private final long maxBytes;
    private final LongAdder evicted = new LongAdder();
    private final Map<Ulid, First> firsts = new LinkedHashMap<>(0);

    /** The latest publication of each series, by its number; the longest silent comes first. */
    private final Map<Long, Latest> series = new LinkedHashMap<>(0);

    private record Latest(Ulid id, First first) {}

    DeduplicationWindow(Duration window, Clock clock, MemoryBudget memory) {
        this.window = window.toNanos();
        this.clock = clock;
        this.account = memory.account("pubsub.ids");
        this.maxBytes = memory.limit() / 4;
    }

    /** Returns the publication of which a message is a duplicate; null if none is in the window. */
    @Nullable First find(UnifiedMessage message) {
        Ulid id = message.id();
        if (isInSeries(message)) {
            Latest latest = series.get(MessageSeries.numberOf(id));
            if (latest == null || latest.id.compareTo(id) < 0) {
                return null;
            }
            return latest.id.equals(id) ? latest.first : OVERTAKEN;
        }
        First first = firsts.get(id);
        return first == null || clock.nanos() - first.end >= 0 ? null : first;
    }

    /** Remembers the first message with an id. */
    void add(UnifiedMessage message, int matched, StorageOutcomes.Listeners listeners) {
        Ulid id = message.id();
        if (isInSeries(message)) {
            keep(new Latest(id, new First(matched, listeners, 0)));
            return;
        }
        // An expired id that is used again moves to the end of the order.
        First expired = firsts.remove(id);
        if (expired != null) {
            account.release(expired.bytes());
        }
        First first = new First(matched, listeners, clock.nanos() + window);
        firsts.put(id, first);
        account.add(first.bytes());
        trim();
    }

    /** Replaces the outcomes of an id after a duplicate. Its expiry stays. */
    void update(UnifiedMessage message, StorageOutcomes.Listeners listeners) {
        Ulid id = message.id();
        Latest latest = isInSeries(message) ? series.get(MessageSeries.numberOf(id)) : null;
        if (latest != null && latest.id.equals(id)) {
            keep(new Latest(id, new First(latest.first.matched, listeners, 0)));
        }
        First before = firsts.get(id);
        if (before != null) {
            First after = new First(before.matched, listeners, before.end);
            firsts.put(id, after);
            account.release(before.bytes());
            account.add(after.bytes());
        }
    }

    private static boolean isInSeries(UnifiedMessage message) {
        return MessageSeries.includes(message.guarantee(), message.id(), message.headers());
    }

    private void keep(Latest latest) {
        long number = MessageSeries.numberOf(latest.id);
        Latest gone = series.remove(number);
        if (series.size() >= MessageSeries.MAX_PER_RECEIVER) {
            gone = series.remove(series.keySet().iterator().next());
            evicted.increment();
        }
        series.put(number, latest);
        account.add(latest.first.bytes());
        account.release(gone == null ? 0 : gone.first.bytes());
    }

    /** Releases the expired ids, and the oldest ids beyond the limits. */
    void trim() {
        long now = clock.nanos();
        Iterator<First> oldest = firsts.values().iterator();
        while (oldest.hasNext()) {
            First first = oldest.next();
            if (first.end - now > 0) {
                if (firsts.size() <= MAX_IDS && account.used() <= maxBytes) {
                    return;
                }
                evicted.increment();
            }
            oldest.remove();
            account.release(first.bytes());
        }
    }

    /** Returns the number of ids evicted before their expiry. */
    long evicted() {
        return evicted.sum();
    }
}
