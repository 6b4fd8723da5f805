package io.mpreg.engine.session.topic;

import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicIntegerFieldUpdater;
import java.util.function.IntSupplier;

/**
 * How many messages may be on their way to a client: what it allows by credit, within a window of
 * what may wait for the connection. One that empties is filled up when much has left, not with each
 * message.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
final class SubscriptionCredit {

    private static final AtomicIntegerFieldUpdater<SubscriptionCredit> GONE =
            AtomicIntegerFieldUpdater.newUpdater(SubscriptionCredit.class, "gone");

    private static final long UNLIMITED = Long.MAX_VALUE;

    /** After how many messages that left to look at the window, at the latest. */
    private static final int CHECK_INTERVAL = 256;

    private volatile int gone;

    /** How many messages have to go before a look at the window is worth while. */
    private volatile int threshold = Integer.MAX_VALUE;

    // Guarded by this.
    private long allowed;
    private int waiting;

    /**
     * @param credit how many messages the client allows; as many as there are if empty
     */
    SubscriptionCredit(OptionalInt credit) {
        this.allowed = credit.isPresent() ? credit.getAsInt() : UNLIMITED;
    }

    /** The client allows more messages. */
    synchronized void add(int messages) {
        allowed += allowed == UNLIMITED ? 0 : messages;
    }

    /**
     * So many messages left.
     *
     * @return whether to look whether there may be {@link #grant}
     */
    boolean left(int messages) {
        return GONE.addAndGet(this, messages) >= threshold;
    }

    /**
     * Whether so much left during the last look for {@link #grant} that another one is due: it was
     * measured by the mark that the look replaced, and nobody else looks if nothing waits any more.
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
