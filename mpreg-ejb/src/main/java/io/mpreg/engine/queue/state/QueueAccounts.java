package io.mpreg.engine.queue.state;

import io.mpreg.api.Guarantee;
import io.mpreg.api.queue.QueueSettings;
import io.mpreg.engine.queue.capacity.BoundedCounter;
import io.mpreg.engine.queue.capacity.LotReservation;
import io.mpreg.engine.queue.live.QueueContext;
import io.mpreg.engine.queue.spi.DeliveryTerms;

/**
 * Keeps the accounts of a {@link QueueState}: how many messages wait, what room is taken, and what
 * is kept at hand. Guarded by the queue's lock, but for the rooms.
 */
public final class QueueAccounts {

    /** The share of the memory of all queues that one may take. */
    private static final int CACHE_PART = 4;

    /** About what a message takes that waits, without what it carries. */
    private static final int ENTRY_BYTES = 160;

    private static final int LOT = 256;

    private final QueueContext hub;
    private final CopySchedule agenda;
    private final Deduplication seen;

    /** Messages that wait or are in flight, or are on their way into the queue. */
    public final BoundedCounter messages;

    /** About how many bytes these take. */
    public final BoundedCounter bytes;

    /** The memory for messages, without what they carry. */
    private final LotReservation entries;

    /** Messages of which something waits. */
    public int waiting;

    private long cached;

    QueueAccounts(
            QueueContext hub, QueueSettings settings, CopySchedule agenda, Deduplication seen) {
        this.hub = hub;
        this.agenda = agenda;
        this.seen = seen;
        this.messages = new BoundedCounter(settings.maxDepth());
        this.bytes = new BoundedCounter(hub.settings.maxBytes());
        this.entries = new LotReservation(hub.account, LOT, (long) LOT * ENTRY_BYTES);
    }

    /** Whether there is memory for the messages whose room is taken. */
    public boolean hasMemory() {
        return entries.tryCover(messages.taken());
    }

    /** Takes room for a message that is there, whether or not there is any. */
    public void force(int size) {
        messages.force(1);
        bytes.force(size);
        entries.adjustTo(messages.taken());
    }

    /** Gives the room of a message back. */
    public void give(int size) {
        messages.release(1);
        bytes.release(size);
        entries.adjustTo(messages.taken());
    }

    /** The queue is deleted with all that it holds. */
    public void close() {
        entries.adjustTo(0);
        hub.cache.release(cached);
        hub.cached.adjustTo(hub.cache.taken());
        cached = 0;
    }

    /** A copy waits that did not exist before. */
    void enter(Copy entry) {
        if (entry.share == null) {
            waiting++;
        } else {
            waiting += entry.share.waits() ? 0 : 1;
            entry.share.active++;
        }
    }

    /** A copy that was in flight waits again. */
    void back(Copy entry) {
        if (entry.share == null) {
            waiting++;
        } else {
            waiting += entry.share.waits() ? 0 : 1;
            entry.share.inFlight--;
        }
    }

    /** A copy neither waits nor is in flight any more. */
    void leave(Copy entry, boolean wasInFlight) {
        if (entry.share == null) {
            waiting -= wasInFlight ? 0 : 1;
        } else {
            boolean before = entry.share.waits();
            entry.share.active--;
            entry.share.inFlight -= wasInFlight ? 1 : 0;
            waiting -= before && !entry.share.waits() ? 1 : 0;
        }
    }

    /** A waiting copy is delivered. */
    void take(Copy entry) {
        if (entry.share == null) {
            waiting--;
        } else {
            entry.share.inFlight++;
            waiting -= entry.share.waits() ? 0 : 1;
        }
    }

    /** A message neither waits nor is in flight any more. */
    void ended(Copy entry, boolean acknowledged) {
        give(entry.size);
        if (entry.terms.guarantee() == Guarantee.EXACTLY_ONCE) {
            if (acknowledged) {
                seen.release(entry.terms, entry.id(), hub.now());
            } else {
                seen.remove(entry.terms, entry.id());
            }
        }
    }

    void stale(Copy entry) {
        if (entry.terms.expiresAt() != DeliveryTerms.NEVER) {
            agenda.stale();
        }
    }

    /** Keeps the content of a copy at hand, if there is room. */
    void cache(Copy entry) {
        long share = hub.settings.cacheBytes() / CACHE_PART;
        if (entry.cached != null) {
            if (cached + entry.size > share || !hub.cache.take(entry.size)) {
                entry.cached = null;
            } else if (hub.cached.tryCover(hub.cache.taken())) {
                cached += entry.size;
            } else {
                hub.cache.release(entry.size);
                entry.cached = null;
            }
        }
    }

    void uncache(Copy entry) {
        if (entry.cached != null) {
            entry.cached = null;
            cached -= entry.size;
            hub.cache.release(entry.size);
            hub.cached.adjustTo(hub.cache.taken());
        }
    }
}
