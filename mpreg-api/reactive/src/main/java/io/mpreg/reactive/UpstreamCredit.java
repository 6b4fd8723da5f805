package io.mpreg.reactive;

import io.mpreg.client.ClientThreads;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Subscription;

/**
 * The demand of an outgoing channel: one message for each free place. It has a loop of its own,
 * because a request may run the application's generator, which must delay neither the start of the
 * application nor the messages that it has made already.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class UpstreamCredit {

    private static final Duration EARLY_WAIT = Duration.ofSeconds(1);

    private final Channels channels;
    private final int places;
    private final boolean generated;
    private final SignalLoop loop;
    private final AtomicInteger free;
    private final AtomicReference<@Nullable Subscription> upstream = new AtomicReference<>();

    private volatile boolean ended;

    /** The thread of the first request, until that has returned or made a message. */
    private volatile @Nullable Thread early;

    private long requestedInStop;

    UpstreamCredit(Channels channels, int places, boolean generated) {
        this.generated = generated;
        this.channels = channels;
        this.places = places;
        free = new AtomicInteger(places);
        loop = new SignalLoop(channels.threads(), Duration.ZERO, this::request);
    }

    /**
     * Takes the subscription.
     *
     * @param now whether to request before the application has started
     */
    void open(Subscription subscription, boolean now) {
        if (ended || !upstream.compareAndSet(null, subscription)) {
            subscription.cancel();
        } else if (now) {
            requestEarly(subscription);
        } else {
            loop.signal();
        }
    }

    /*
     * A stream that emits by itself fails without demand, so it needs that before this returns. One that
     * makes its messages within the request may block, and must not run long without the application's
     * context. So a thread asks for one message, and for the rest only if that has made none.
     */
    private void requestEarly(Subscription subscription) {
        CountDownLatch requested = new CountDownLatch(1);
        free.decrementAndGet();
        try (ClientThreads threads = ClientThreads.own()) {
            threads.dedicate(
                    () -> {
                        try {
                            early = Thread.currentThread();
                            subscription.request(1);
                            if (early != null && free.get() > 0) {
                                subscription.request(free.getAndSet(0));
                            }
                        } finally {
                            early = null;
                            requested.countDown();
                            loop.signal();
                        }
                    });
            boolean unused = requested.await(EARLY_WAIT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Notes a message, on the thread that brings it. */
    void arrived() {
        if (early == Thread.currentThread()) {
            early = null;
        }
    }

    /** Frees the place of a settled message. Places are offered by quarters. */
    void free() {
        if (free.incrementAndGet() == Math.max(1, places / 4)) {
            loop.signal();
        }
    }

    /* A stop leaves an emitter the places to empty its buffer, and a generator no endless supply. */
    private void request() {
        Subscription subscription = upstream.get();
        if (ended
                || subscription == null
                || requestedInStop >= places
                || (generated && channels.isHeld())) {
            return;
        }
        int messages = free.getAndSet(0);
        if (messages > 0) {
            requestedInStop += channels.isStopping() ? messages : 0;
            subscription.request(messages);
        }
    }

    /** Notes that the stream has ended by itself. */
    void ended() {
        ended = true;
    }

    void wake() {
        loop.signal();
    }

    void cancel() {
        Subscription subscription = upstream.get();
        boolean open = !ended;
        ended = true;
        if (open && subscription != null) {
            subscription.cancel();
        }
    }
}
