package io.mpreg.engine.pubsub.event;

import io.mpreg.engine.pubsub.spi.DropReason;
import io.mpreg.engine.route.UnifiedMessage;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The unreported drops of one subscription. A subscriber that never reads drops every message, so
 * reports are batched. The first drop is reported immediately, and later ones when a chunk is full
 * or at the next {@link DropSweep}.
 *
 * <p><b>Threads.</b> Drops are added under the subscriber's lock, and reported outside both that
 * lock and the sequencer lock.
 */
public final class PendingDrops implements Runnable {

    private static final int MAX_CHUNK = 64;

    /** Chunks that may wait for a requested report before another thread is asked to report. */
    private static final int MAX_UNREPORTED_CHUNKS = 16;

    private final ExchangeEvents events;
    private final Source subscriber;
    private final Object lock;

    // Guarded by the lock.
    private List<DropChunk> chunks = new ArrayList<>(1);
    private @Nullable DropChunk last;
    private int length = 1;
    private boolean reportRequested;
    private boolean swept;
    private boolean droppedSinceSweep;

    /** Creates an empty list that is guarded by the subscriber's lock. */
    public PendingDrops(ExchangeEvents events, Source subscriber, Object lock) {
        this.events = events;
        this.subscriber = subscriber;
        this.lock = lock;
    }

    /**
     * Records a drop.
     *
     * @return whether the caller must call {@link #run} after releasing its locks
     */
    public boolean add(UnifiedMessage message, DropReason reason) {
        droppedSinceSweep = true;
        DropChunk to = last;
        if (to == null || chunks.isEmpty() || to.isFull() || !to.isOf(subscriber.id(), reason)) {
            to = begin(reason, to);
        }
        to.add(message);
        boolean due = !swept || to.size() == MAX_CHUNK || reason == DropReason.DISCONNECTED;
        swept = true;
        boolean report = reportRequested ? chunks.size() > MAX_UNREPORTED_CHUNKS : due;
        reportRequested |= report;
        return report;
    }

    private DropChunk begin(DropReason reason, @Nullable DropChunk before) {
        if (before != null) {
            length = before.isFull() ? Math.min(MAX_CHUNK, 2 * before.size()) : before.size();
        }
        long now = events.clock.millis();
        DropChunk begun = new DropChunk(subscriber.id(), reason, length, now, before);
        chunks.add(begun);
        last = begun;
        return begun;
    }

    /** Reports the recorded drops. */
    @Override
    public void run() {
        List<DropChunk> taken;
        synchronized (lock) {
            taken = take();
        }
        events.sweep.add(this);
        report(taken);
    }

    /**
     * Reports the recorded drops.
     *
     * @return whether any message was dropped since the last sweep
     */
    boolean sweep() {
        List<DropChunk> taken;
        boolean some;
        synchronized (lock) {
            taken = take();
            some = droppedSinceSweep;
            droppedSinceSweep = false;
            swept = some;
        }
        report(taken);
        return some;
    }

    private List<DropChunk> take() {
        reportRequested = false;
        List<DropChunk> taken = chunks;
        chunks = new ArrayList<>(1);
        return taken;
    }

    private void report(List<DropChunk> taken) {
        for (DropChunk chunk : taken) {
            events.dropped(chunk, subscriber::owner);
            subscriber.onDropped(chunk);
        }
    }

    /** The subscriber that drops the messages. */
    public interface Source {

        /** Returns the current id of the subscription. */
        String id();

        /** Returns the current owner of the subscription. */
        SubscriptionOwner owner();

        /** Returns its unreported drops, created for the first one. Needs the subscriber's lock. */
        PendingDrops drops();

        /** Reacts to drops that have been reported. Called without the subscriber's lock. */
        void onDropped(DropChunk chunk);
    }
}
