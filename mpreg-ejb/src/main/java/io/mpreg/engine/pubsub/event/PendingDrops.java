package io.mpreg.engine.pubsub.event;

import io.mpreg.engine.pubsub.spi.DropReason;
import io.mpreg.engine.route.UnifiedMessage;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The unreported drops of one subscription. A subscriber that never reads drops every message, so
 * reports are batched. The first drop is reported immediately, and later ones when a run is full or
 * at the next {@link DropSweep}.
 *
 * <p><b>Threads.</b> Drops are added under the subscriber's lock, and reported outside both that
 * lock and the sequencer lock.
 */
public final class PendingDrops implements Runnable {

    private static final int MAX_RUN = 64;

    /** Runs that may wait for a requested report before another thread is asked to report. */
    private static final int MAX_UNREPORTED_RUNS = 16;

    private final ExchangeEvents events;
    private final Source subscriber;
    private final Object lock;

    // Guarded by the lock.
    private List<DropRun> runs = new ArrayList<>(1);
    private @Nullable DropRun last;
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
        DropRun to = last;
        if (to == null || runs.isEmpty() || to.isFull() || !to.isOf(subscriber.id(), reason)) {
            to = begin(reason, to);
        }
        to.add(message);
        boolean due = !swept || to.size() == MAX_RUN || reason == DropReason.DISCONNECTED;
        swept = true;
        boolean report = reportRequested ? runs.size() > MAX_UNREPORTED_RUNS : due;
        reportRequested |= report;
        return report;
    }

    private DropRun begin(DropReason reason, @Nullable DropRun before) {
        if (before != null) {
            length = before.isFull() ? Math.min(MAX_RUN, 2 * before.size()) : before.size();
        }
        long now = events.clock.millis();
        DropRun begun = new DropRun(subscriber.id(), reason, length, now, before);
        runs.add(begun);
        last = begun;
        return begun;
    }

    /** Reports the recorded drops. */
    @Override
    public void run() {
        List<DropRun> taken;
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
        List<DropRun> taken;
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

    private List<DropRun> take() {
        reportRequested = false;
        List<DropRun> taken = runs;
        runs = new ArrayList<>(1);
        return taken;
    }

    private void report(List<DropRun> taken) {
        for (DropRun run : taken) {
            events.dropped(run, subscriber::owner);
            subscriber.onDropped(run);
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
        void onDropped(DropRun run);
    }
}
