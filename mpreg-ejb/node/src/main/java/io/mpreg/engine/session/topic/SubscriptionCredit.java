package io.mpreg.engine.session.topic;

import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicIntegerFieldUpdater;
import java.util.function.IntSupplier;

/**
 * The flow control of a subscription: the client's credit, capped by the outbox window. The window
 * is refilled in batches, not after each message.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
final class SubscriptionCredit {

    private static final AtomicIntegerFieldUpdater<SubscriptionCredit> GONE =
            AtomicIntegerFieldUpdater.newUpdater(SubscriptionCredit.class, "gone");

    private static final long UNLIMITED = Long.MAX_VALUE;

    /** Maximum number of sent messages between two checks of the window. */
    private static final int CHECK_INTERVAL = 256;

    private volatile int gone;

    /** Number of sent messages that triggers the next check. */
    private volatile int threshold = Integer.MAX_VALUE;

    // Guarded by this.
    private long allowed;
    private int waiting;

    /** Starts with the given credit in messages; empty means unlimited. */
    SubscriptionCredit(OptionalInt credit) {
        this.allowed = credit.isPresent() ? credit.getAsInt() : UNLIMITED;
    }

    /** Adds credit from the client. */
    synchronized void add(int messages) {
        allowed += allowed == UNLIMITED ? 0 : messages;
    }

    /** Records messages that left the outbox, and returns whether to call {@link #grant}. */
    boolean left(int messages) {
        return GONE.addAndGet(this, messages) >= threshold;
    }

    /**
     * Returns whether another {@link #grant} is due. Messages that left during the last one were
     * compared with the old threshold, and an empty window triggers no further check.
     */
    boolean isDue() {
        return gone >= threshold;
    }

    /**
     * Grants the free part of the window, unless it is too small to be worth a request.
     *
     * @param window the current window size in messages
     * @return the number of granted messages, which now count as waiting
     */
    synchronized int grant(IntSupplier window) {
        waiting -= GONE.getAndSet(this, 0);
        int limit = window.getAsInt();
        int more = (int) Math.min(limit - waiting, allowed);
        boolean enough = more * 2 >= limit || more == allowed || waiting == 0;
        if (more <= 0 || !enough) {
            more = 0;
        }
        waiting += more;
        allowed -= allowed == UNLIMITED ? 0 : more;
        // Check again periodically, and at the latest when the window is empty.
        threshold = Math.max(1, Math.min(Math.min(waiting, CHECK_INTERVAL), waiting - limit / 2));
        return more;
    }
}
