package io.mpreg.engine.queue.live;

import io.mpreg.engine.queue.spi.QueueEngineSettings;
import io.mpreg.engine.queue.spi.QueueStore;
import io.mpreg.engine.queue.spi.StoredCopies;
import io.mpreg.engine.queue.spi.StoredMessage;
import io.mpreg.engine.queue.spi.client.RecordQueue;
import io.mpreg.engine.queue.state.QueueContents;
import io.mpreg.engine.time.Clock;
import io.mpreg.engine.topic.QueueKind;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The records of one running queue, and the period in which a system of the node uses them.
 *
 * <p>A replicated queue keeps all its references, because it may be merged with the queue of its
 * name in another registry. A queue of the node's own store never moves, and keeps none. If that
 * one is deleted, the next start frees its records.
 *
 * <p><b>Threads.</b> Thread-safe. The lock is never held while the store runs.
 */
public final class RecordTable {

    final RecordHost host;
    final QueueStore store;
    final Clock clock;
    final long capacity;
    final long journalBytes;
    private final boolean movable;
    volatile LongFunction<Optional<RecordQueue.Quarantine>> quarantines = since -> Optional.empty();

    // Guarded by this.
    private RecordRefs refs = new RecordRefs();
    private int writing;

    private volatile @Nullable RecordPeriod period;

    private RecordTable(
            RecordHost host, QueueStore store, Clock clock, long capacity, long journalBytes) {
        this.host = host;
        this.store = store;
        this.clock = clock;
        this.capacity = capacity;
        this.journalBytes = journalBytes;
        this.movable = host.settings().replicas() > 1;
    }

    /** Creates the table of a queue, if it holds durable requests. */
    public static Optional<RecordTable> of(
            RecordHost host,
            QueueStore store,
            Clock clock,
            QueueEngineSettings settings,
            LongSupplier journalBytes) {
        return QueueKind.of(host.name()) == QueueKind.WORKFLOWS && host.name().endsWith(".calls")
                ? Optional.of(
                        new RecordTable(
                                host, store, clock, settings.maxBytes(), journalBytes.getAsLong()))
                : Optional.empty();
    }

    /** Sets the source of {@link RecordQueue#quarantine}. */
    public void quarantineBy(LongFunction<Optional<RecordQueue.Quarantine>> source) {
        quarantines = source;
    }

    /** Takes a stored message as a record; returns false for a dead letter or a finished one. */
    public synchronized boolean adopt(long ref, StoredCopies copies) {
        boolean isRecord = copies.dead().isEmpty() && copies.finished() == 0;
        if (isRecord) {
            refs.add(ref);
        }
        return isRecord;
    }

    /**
     * Returns the present period, or begins one. It is empty if the queue is closed, and while the
     * last period has unconfirmed writes, which the next one would miss.
     */
    public synchronized Optional<RecordQueue> period() {
        if (host.isClosed() || host.isLeaving()) {
            return Optional.empty();
        }
        if (period == null && writing == 0) {
            period = new RecordPeriod(this, refs.toArray());
            if (!movable) {
                refs = new RecordRefs();
            }
        }
        return Optional.ofNullable(period);
    }

    /** Ends the period of a replicated queue, so that the next one lists the records anew. */
    public synchronized void renew() {
        if (movable) {
            period = null;
        }
    }

    /** Returns the depth that the user of the records reports. No lock may be held. */
    public long depth() {
        RecordPeriod now = period;
        return now != null && lasts(now) ? now.depth() : 0;
    }

    /** Returns the records of a closed queue as messages to move. It reads the store. */
    public List<QueueContents.Message> contents() {
        long[] all;
        synchronized (this) {
            all = refs.toArray();
        }
        return Arrays.stream(all).mapToObj(this::describe).toList();
    }

    private QueueContents.Message describe(long ref) {
        StoredMessage message = store.readWhole(ref);
        return new QueueContents.Message(
                ref, message.head(), message.content().size(), StoredCopies.FRESH);
    }

    boolean lasts(RecordPeriod one) {
        return period == one && !host.isClosed() && !host.isLeaving();
    }

    /** Counts a write until {@link #endWrite}; returns false if its period is over. */
    synchronized boolean beginWrite(RecordPeriod one) {
        boolean begun = lasts(one) && host.pin();
        writing += begun ? 1 : 0;
        return begun;
    }

    /** Ends a write that has added or removed a reference; each is 0 for none. */
    synchronized void endWrite(long added, long removed) {
        if (movable && added != 0) {
            refs.add(added);
        }
        if (movable && removed != 0) {
            refs.remove(removed);
        }
        writing--;
        host.unpin();
    }
}
