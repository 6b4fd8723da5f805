package io.mpreg.engine.pubsub.event;

import io.mpreg.engine.pubsub.spi.DropReason;
import io.mpreg.engine.route.UnifiedMessage;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What one subscription lost and nobody was told of yet. A subscriber that never reads loses as
 * many messages as are published. So the first one is told of at once, and those that follow when
 * there are many, or when the {@link DropSweep} comes by a moment later.
 *
 * <p><b>Threads.</b> What is lost is added under the lock of the subscriber, and told of without
 * it, after the turn in which it was lost.
 */
public final class PendingDrops implements Runnable {

    /** How many messages are told of at once. */
    private static final int MAX_RUN = 64;

    /** How many runs wait for whoever was asked to tell of them, before somebody else is. */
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

    /**
     * @param lock the lock of the subscriber
     */
    public PendingDrops(ExchangeEvents events, Source subscriber, Object lock) {
        this.events = events;
        this.subscriber = subscriber;
        this.lock = lock;
    }

    /**
     * Notes that a message is lost.
     *
     * @return whether the caller has to see to it that this runs, after its turn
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
        boolean ask = reportRequested ? runs.size() > MAX_UNREPORTED_RUNS : due;
        reportRequested |= ask;
        return ask;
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

    /** Tells of what was lost. */
    @Override
    public void run() {
        List<DropRun> told;
        synchronized (lock) {
            told = take();
        }
        events.sweep.add(this);
        report(told);
    }

    /**
     * Tells of what was lost since the last time.
     *
     * @return whether something was
     */
    boolean sweep() {
        List<DropRun> told;
        boolean some;
        synchronized (lock) {
            told = take();
            some = droppedSinceSweep;
            droppedSinceSweep = false;
            swept = some;
        }
        report(told);
        return some;
    }

    private List<DropRun> take() {
        reportRequested = false;
        List<DropRun> taken = runs;
        runs = new ArrayList<>(1);
        return taken;
    }

    private void report(List<DropRun> told) {
        for (DropRun run : told) {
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

        /** Reacts to drops that have been reported. Called without the subscriber's lock. */
        void onDropped(DropRun run);
    }
}
