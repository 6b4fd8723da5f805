package io.mpreg.reactive;

import java.time.Duration;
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

    private final Channels channels;
    private final int places;
    private final SignalLoop loop;
    private final AtomicInteger free;
    private final AtomicReference<@Nullable Subscription> upstream = new AtomicReference<>();

    private volatile boolean ended;
    private long requestedInStop;

    UpstreamCredit(Channels channels, int places) {
        this.channels = channels;
        this.places = places;
        free = new AtomicInteger(places);
        loop = new SignalLoop(channels.threads(), Duration.ZERO, this::request);
    }

    void open(Subscription subscription) {
        if (!ended && upstream.compareAndSet(null, subscription)) {
            loop.signal();
        } else {
            subscription.cancel();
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
        if (ended || subscription == null || requestedInStop >= places) {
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

    void cancel() {
        Subscription subscription = upstream.get();
        boolean open = !ended;
        ended = true;
        if (open && subscription != null) {
            subscription.cancel();
        }
    }
}
