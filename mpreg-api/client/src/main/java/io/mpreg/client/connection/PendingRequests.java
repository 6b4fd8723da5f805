package io.mpreg.client.connection;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregLimitException;
import io.mpreg.client.ClientThreads;
import io.mpreg.client.link.Link;
import io.mpreg.client.request.LinkTerms;
import io.mpreg.client.request.Request;
import io.mpreg.wire.Fields;
import io.mpreg.wire.Millis;
import io.mpreg.wire.form.ErrorForms;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicIntegerFieldUpdater;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongFieldUpdater;
import java.util.concurrent.atomic.AtomicReferenceFieldUpdater;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The requests that wait for their replies.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
final class PendingRequests {

    private static final AtomicIntegerFieldUpdater<Entry> CLAIMED =
            AtomicIntegerFieldUpdater.newUpdater(Entry.class, "claimed");

    private static final AtomicReferenceFieldUpdater<Entry, @Nullable Object> CARRIER =
            AtomicReferenceFieldUpdater.newUpdater(Entry.class, Object.class, "carrier");

    private static final AtomicLongFieldUpdater<Entry> DUE =
            AtomicLongFieldUpdater.newUpdater(Entry.class, "due");

    /** The interval at which long timeouts are checked. */
    private static final Duration SWEEP = Duration.ofMillis(250);

    /** The maximum time that one sweep adds to the sweep clock. */
    private static final long GAP_MS = 2 * SWEEP.toMillis();

    /** Timeouts from this length on are checked by the sweep and need no timer. */
    private static final Duration LONG = Duration.ofSeconds(5);

    /** The retry delay advised when too many requests are in flight. */
    private static final long RETRY_AFTER_MS = 10;

    private static final long NEVER = Long.MAX_VALUE;

    /** Up to this many requests in flight, each is written at once without batching. */
    static final int FEW = 4;

    private final int limit;
    private final ClientThreads threads;
    private final IdRing<Entry> entries = new IdRing<>(Entry::order);
    private final AtomicLong ids = new AtomicLong();
    private final AtomicBoolean watching = new AtomicBoolean();

    /**
     * The sweep clock in milliseconds, which saves reading the real clock for each request. It
     * stops while the timer thread is stalled, so that a stall causes no timeouts.
     */
    private volatile long sweepClock;

    /** The time of the last sweep; confined to the sweep. */
    private long lastSweep;

    PendingRequests(int limit, ClientThreads threads) {
        this.limit = limit;
        this.threads = threads;
    }

    /**
     * Adds a request.
     *
     * @param by the sender that claims it at once, or null if it has to wait for a link
     */
    Entry add(Request request, Duration timeout, Reply reply, @Nullable Object by) {
        if (entries.size() >= limit) {
            throw MpregLimitException.refusal(
                    "too many open requests of this client", limit, RETRY_AFTER_MS);
        }
        return put(request, timeout, reply, by);
    }

    /** Adds a request of the connection itself, regardless of the limit. */
    Entry addAlways(Request request, Duration timeout, Reply reply) {
        return put(request, timeout, reply, null);
    }

    private Entry put(Request request, Duration timeout, Reply reply, @Nullable Object by) {
        Entry entry = new Entry(ids.incrementAndGet(), request, timeout, reply, by);
        entries.put(entry);
        if (entry.quiet) {
            // The last sweep may have missed this entry and stopped.
            watch();
        }
        return entry;
    }

    @Nullable Entry take(long id) {
        return entries.take(id);
    }

    /** Removes the requests with consecutive ids; the result has null for an absent one. */
    @Nullable Entry[] take(long first, int count) {
        @Nullable Entry[] taken = new Entry[count];
        entries.take(first, taken);
        return taken;
    }

    int size() {
        return entries.size();
    }

    /** Returns all pending requests, oldest first. */
    List<Entry> all() {
        List<Entry> all = entries.all();
        all.sort(Comparator.comparingLong(Entry::order));
        return all;
    }

    /* A timer for each request would cost more than the request. */
    private void watch() {
        if (!watching.get() && watching.compareAndSet(false, true)) {
            threads.after(SWEEP, this::sweep);
        }
    }

    /*
     * Returns the deadline, on the sweep clock, of a request that is about to be sent.
     */
    private long end(Duration timeout) {
        watch();
        // A part of the next gap may have passed already.
        return sweepClock + GAP_MS + Millis.of(timeout);
    }

    private void sweep() {
        long now = threads.millis();
        long time = sweepClock + Math.min(now - lastSweep, GAP_MS);
        lastSweep = now;
        sweepClock = time;
        entries.all().forEach(entry -> entry.expire(time));
        watching.set(false);
        if (entries.size() > 0) {
            watch();
        }
    }

    /** One request. */
    final class Entry {

        private final long id;
        private final Request request;
        private final Duration timeout;
        private final Reply reply;

        @SuppressWarnings("UnusedVariable") // read through CLAIMED
        private volatile int claimed;

        private volatile @Nullable Object carrier;
        private volatile @Nullable Runnable alarm;
        private volatile boolean over;
        private volatile long due;

        /** True if the request never gets a timer of its own. */
        private final boolean quiet;

        private Entry(
                long id, Request request, Duration timeout, Reply reply, @Nullable Object by) {
            this.id = id;
            this.request = request;
            this.timeout = Millis.bounded(timeout);
            this.reply = reply;
            this.quiet = by != null && isLong();
            // Lazy writes suffice: adding the entry to the table publishes them.
            CLAIMED.lazySet(this, by == null ? 0 : 1);
            CARRIER.lazySet(this, by);
            DUE.lazySet(this, quiet ? end(timeout) : NEVER);
        }

        private boolean isLong() {
            return timeout.compareTo(LONG) >= 0;
        }

        /** Returns the id. Later requests have greater ids. */
        long order() {
            return id;
        }

        /** Sends the request. The caller must have claimed it. */
        void sendOver(Link link, LinkTerms terms) {
            request.limitTo(terms);
            link.send(request, id, entries.size() <= FEW);
        }

        /** Claims the right to send the request. Only one caller succeeds. */
        boolean claim() {
            return CLAIMED.compareAndSet(this, 0, 1);
        }

        /** Returns whether the request may be sent on the link of this epoch. */
        boolean isFor(long number) {
            return request.isFor(number);
        }

        /** Returns whether this sender has sent the request. */
        @SuppressWarnings("ReferenceEquality") // the same instance
        boolean isCarriedBy(Object sender) {
            return carrier == sender;
        }

        /**
         * Starts the timeout for getting a link.
         *
         * @param trouble supplies the reason for having no link when the timeout expires
         */
        void park(Duration wait, String target, Supplier<MpregException> trouble) {
            arm(
                    Millis.bounded(wait),
                    () -> {
                        MpregException why = trouble.get();
                        return MpregException.of(
                                why.code(),
                                "no connection to "
                                        + target
                                        + " within "
                                        + wait
                                        + ": "
                                        + why.getMessage(),
                                why.details(),
                                why);
                    });
        }

        /** Starts the timeout for the reply. */
        void sending(Object by) {
            if (quiet) {
                return;
            }
            carrier = by;
            if (isLong()) {
                disarm();
                due = end(timeout);
            } else {
                arm(timeout, this::late);
            }
        }

        private MpregException late() {
            return MpregException.of(
                    ErrorCode.TIMED_OUT,
                    "no reply to '" + request.op() + "' within " + timeout,
                    Map.of("op", request.op(), "timeoutMs", Millis.of(timeout)));
        }

        private void expire(long time) {
            if (time >= due) {
                fail(late());
            }
        }

        /**
         * Passes a reply to {@link Reply#arrived}. The caller must have removed this entry.
         *
         * @return the reply if a callback has to complete it, otherwise null
         */
        @Nullable Reply arrived(Object what) {
            settle();
            return reply.arrived(what) ? null : reply;
        }

        /** Like {@link #arrived}, for a JSON reply, which may be an error. */
        @Nullable Reply answered(Fields frame) {
            if (!frame.text("op").equals("error")) {
                return arrived(frame);
            }
            MpregException failure = ErrorForms.ERROR.read(frame);
            request.refused(failure);
            return arrived(failure);
        }

        void fail(MpregException failure) {
            if (entries.take(id) != null) {
                settle();
                reply.failed(failure);
            }
        }

        private void settle() {
            if (!quiet) {
                over = true;
                disarm();
            }
        }

        private void disarm() {
            if (alarm != null) {
                replaceAlarm(null);
            }
        }

        private void arm(Duration time, Supplier<MpregException> failure) {
            replaceAlarm(threads.after(time, () -> fail(failure.get())));
            if (over) {
                disarm();
            }
        }

        private void replaceAlarm(@Nullable Runnable next) {
            Runnable before;
            synchronized (this) {
                before = alarm;
                alarm = next;
            }
            if (before != null) {
                before.run();
            }
        }
    }
}
