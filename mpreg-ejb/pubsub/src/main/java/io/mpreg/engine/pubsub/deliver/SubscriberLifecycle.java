package io.mpreg.engine.pubsub.deliver;

import io.mpreg.api.MpregException;
import io.mpreg.engine.pubsub.buffer.PendingMessages;
import io.mpreg.engine.pubsub.spi.SubscriptionTerms;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.wire.text.LogText;
import java.lang.System.Logger;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The lifecycle of a subscription, with its current listener, id, terms and credit.
 *
 * <pre>
 * phase     attach    detach  detach to replace  end      drain
 * ATTACHED  ATTACHED  AWAY    CHANGING           ENDED    DRAINED
 * AWAY      ATTACHED  -       -                  ENDED    DRAINED
 * CHANGING  ATTACHED  -       -                  ENDED    DRAINED
 * ENDED     ENDED     -       -                  ENDED    DRAINED
 * DRAINED   DRAINED   -       -                  DRAINED  DRAINED
 * </pre>
 *
 * <p>Messages are delivered in the phase ATTACHED, unless one of two holds applies: the
 * subscription is opening, or it is paused.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads. Events take the subscriber's lock;
 * volatile fields are also read without it.
 */
public final class SubscriberLifecycle {

    private static final Logger LOG = System.getLogger(SubscriberLifecycle.class.getName());

    private enum Phase {
        ATTACHED,
        /** Without a listener; the limits of a durable name apply. */
        AWAY,
        /** Between a listener and its replacement; the limits of a subscription still apply. */
        CHANGING,
        /** Closed for new messages. The listener stays known, so that it learns of the end. */
        ENDED,
        /** Ended, and the pending messages are handed over. */
        DRAINED
    }

    private final ExchangeContext shared;
    private final SubscriberLock lock;
    private final PendingMessages pending;

    private volatile Phase phase = Phase.AWAY;
    private volatile @Nullable ListenerAdapter listener;
    private volatile String id;
    private volatile SubscriptionTerms terms;
    private volatile @Nullable MpregException tooSlow;
    private volatile @Nullable Consumer<List<UnifiedMessage>> successor;

    // Guarded by the lock.
    private long credit;
    private boolean opening = true;
    private boolean paused;

    SubscriberLifecycle(
            ExchangeContext shared,
            SubscriberLock lock,
            PendingMessages pending,
            String id,
            SubscriptionTerms terms) {
        this.shared = shared;
        this.lock = lock;
        this.pending = pending;
        this.id = id;
        this.terms = terms;
        this.credit = terms.credit();
    }

    // ---- events

    /** Attaches the first listener, before other threads know the subscription. */
    void begin(ListenerAdapter first) {
        listener = first;
        enter(Phase.ATTACHED);
    }

    /**
     * Attaches a new listener.
     *
     * @return the number of pending messages, which count as replayed
     */
    int attach(SubscriptionTerms other, ListenerAdapter to) {
        synchronized (lock) {
            switchTo(other, to, true);
            return pending.replayed();
        }
    }

    /**
     * Attaches a new listener, which gets nothing before {@link #open}.
     *
     * @param past whether all pending messages count as replayed
     */
    void prepare(SubscriptionTerms other, ListenerAdapter to, boolean past) {
        synchronized (lock) {
            switchTo(other, to, past);
            opening = true;
        }
    }

    private void switchTo(SubscriptionTerms other, ListenerAdapter to, boolean past) {
        pending.applyTerms(other, past);
        id = to.id();
        SubscriptionTerms before = terms;
        terms = other;
        other.succeed(before, shared.router);

        credit = other.credit();
        listener = to;
        enter(Phase.ATTACHED);
    }

    /**
     * Detaches a listener at its owner's request; messages accumulate from now on. Waits for a
     * running call unless the listener takes batches.
     *
     * @return false if it was not the current listener
     */
    public boolean detach(ListenerAdapter from) {
        return detach(from, Phase.AWAY, !from.isBatched());
    }

    /** Detaches a listener like {@link #detach}, for a replacement that is about to attach. */
    public boolean detachForReplacement(ListenerAdapter from) {
        return detach(from, Phase.CHANGING, !from.isBatched());
    }

    /** Detaches a listener on the node's decision, and always waits for a running call. */
    public boolean detachAndWait(ListenerAdapter from) {
        return detach(from, Phase.AWAY, true);
    }

    private boolean detach(ListenerAdapter from, Phase next, boolean waits) {
        synchronized (lock) {
            if (!isFor(from)) {
                return false;
            }
            listener = null;
            enter(next);
            pending.closeChunk();
            if (waits) {
                awaitQuiet();
            }
            return true;
        }
    }

    /** Ends the subscription if that listener is the current one; returns whether it was. */
    boolean stop(ListenerAdapter from) {
        synchronized (lock) {
            if (listener != from) {
                return false;
            }
            end();
            return true;
        }
    }

    /**
     * Ends the subscription as too slow.
     *
     * @return false if that has already happened
     */
    boolean disconnect(Supplier<MpregException> failure) {
        synchronized (lock) {
            if (isEnded()) {
                return false;
            }
            enter(Phase.ENDED);
            tooSlow = failure.get();
            lock.wake();
            return true;
        }
    }

    /**
     * Ends the subscription, waits for a running listener, and hands the pending messages over. The
     * undelivered rest of a batch that is still in flight follows later.
     */
    void drain() {
        List<UnifiedMessage> left;
        synchronized (lock) {
            end();
            awaitQuiet();
            phase = Phase.DRAINED;
            left = pending.drain();
        }
        handOver(left);
    }

    /* Also wakes blocked publishers. */
    private void end() {
        enter(Phase.ENDED);
        pending.closeChunk();
        lock.wake();
    }

    private void enter(Phase next) {
        if (!isEnded()) {
            phase = next;
        }
    }

    private void awaitQuiet() {
        if (!lock.awaitQuiet(shared.settings.quietTime())) {
            LOG.log(
                    Logger.Level.WARNING,
                    "the listener of subscription ''{0}'' is still running {1} after its end",
                    LogText.of(id),
                    shared.settings.quietTime());
        }
    }

    /** Sets the successor that gets the undelivered messages when the subscription ends. */
    void handOverTo(Consumer<List<UnifiedMessage>> next) {
        successor = next;
    }

    /** Passes undelivered messages of an ended subscription to its successor, or else its group. */
    void handOver(List<UnifiedMessage> left) {
        if (left.isEmpty()) {
            return;
        }
        Consumer<List<UnifiedMessage>> next = successor;
        if (next != null) {
            next.accept(left);
        } else {
            terms.group().ifPresent(group -> shared.groups.handOver(group, left));
        }
    }

    // ---- holds

    /** Ends the opening with these backlog messages; returns the number of replayed messages. */
    int open(List<UnifiedMessage> kept) {
        synchronized (lock) {
            pending.join(isEnded() ? List.of() : kept, terms);
            opening = false;
            return pending.replayed();
        }
    }

    /** Suspends delivery until the next {@link #open}; returns false if that listener has left. */
    boolean hold(ListenerAdapter current) {
        synchronized (lock) {
            boolean attached = isFor(current);
            opening |= attached;
            return attached;
        }
    }

    void pause(boolean value) {
        synchronized (lock) {
            paused = value;
        }
    }

    // ---- called with the lock

    boolean isOpening() {
        return opening;
    }

    boolean isHeld() {
        return opening || paused;
    }

    /** Returns whether the listener may get messages now. */
    boolean delivers() {
        return credit > 0 && !isHeld() && phase == Phase.ATTACHED;
    }

    long credit() {
        return credit;
    }

    /** Adds credit, if the listener is still the current one. */
    void grant(ListenerAdapter to, int messages) {
        if (credit != SubscriptionTerms.UNLIMITED && listener == to) {
            credit += messages;
        }
    }

    /** Returns the credit of undelivered messages. A listener that has stopped loses all of it. */
    void refund(ListenerAdapter to, int messages) {
        if (to.hasStopped() && listener == to) {
            credit = 0;
        } else {
            grant(to, messages);
        }
    }

    void spend(int messages) {
        if (credit != SubscriptionTerms.UNLIMITED) {
            credit -= messages;
        }
    }

    // ---- called with or without the lock

    String id() {
        return id;
    }

    SubscriptionTerms terms() {
        return terms;
    }

    @Nullable ListenerAdapter listener() {
        return listener;
    }

    /** Returns the error if the listener was disconnected as too slow, or else null. */
    @Nullable MpregException tooSlow() {
        return tooSlow;
    }

    boolean isAway() {
        return phase == Phase.AWAY;
    }

    boolean isEnded() {
        Phase now = phase;
        return now == Phase.ENDED || now == Phase.DRAINED;
    }

    boolean isDrained() {
        return phase == Phase.DRAINED;
    }

    /** Returns whether messages still go to this listener. */
    boolean isFor(ListenerAdapter to) {
        return !isEnded() && listener == to;
    }
}
