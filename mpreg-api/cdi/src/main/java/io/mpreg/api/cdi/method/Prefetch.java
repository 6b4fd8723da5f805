package io.mpreg.api.cdi.method;

import io.mpreg.api.MpregException;
import io.mpreg.api.spi.DistantConsumer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The deliveries that a consumer method asks for in advance while its queue is on another node: as
 * many as it handles in two round trips. That is none for a slow method, which therefore leaves
 * waiting messages to other consumers.
 *
 * <p><b>Threads.</b> Guarded by its dispatch. Answers of the node change only volatile fields.
 */
final class Prefetch {

    static final int MAX_DELIVERIES = 1024;

    private static final long MAX_BYTES = 8 << 20;

    /** The time after which the size is sent again, because a new owner or connection lacks it. */
    private static final long REFRESH_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** The weight of the past in the averages. */
    private static final int SMOOTHING = 8;

    private final int concurrency;
    private final LongSupplier nanos;

    private volatile @Nullable DistantConsumer consumer;
    private volatile long roundTrip;
    private volatile boolean asking;

    private int size;
    private boolean used;
    private long work = -1;
    private long largest;
    private long sentAt;

    Prefetch(int concurrency, LongSupplier nanos) {
        this.concurrency = concurrency;
        this.nanos = nanos;
        sentAt = nanos.getAsLong() - REFRESH_NANOS;
    }

    void attach(DistantConsumer distant) {
        consumer = distant;
    }

    boolean isDistant() {
        DistantConsumer known = consumer;
        return known != null && known.isDistant();
    }

    int size() {
        return size;
    }

    /** Returns whether it has asked for deliveries in advance since the last reset. */
    boolean wasUsed() {
        return used;
    }

    long roundTripNanos() {
        return roundTrip;
    }

    /** Notes a call, and returns whether the size must be sent. */
    boolean called(long begun, long ended, int bytes) {
        work = work < 0 ? ended - begun : work + (ended - begun - work) / SMOOTHING;
        largest = Math.max(bytes, largest - largest / MAX_DELIVERIES - 1);
        if (asking) {
            return false;
        }
        long bySpeed = 2 * roundTrip * Math.min(concurrency, MAX_DELIVERIES) / Math.max(1, work);
        int wanted =
                (int)
                        Math.min(
                                Math.min(bySpeed, MAX_BYTES / Math.max(1, largest)),
                                Math.min(MAX_DELIVERIES, 2L * size + 1));
        if (wanted <= size + size / 4
                && wanted >= size - size / 2
                && ended - sentAt < REFRESH_NANOS) {
            return false;
        }
        size = wanted;
        used |= size > 0;
        sentAt = ended;
        asking = true;
        return true;
    }

    /** Asks for no more in advance, until calls have been quick again. */
    void reset(long slowCallNanos) {
        size = 0;
        used = false;
        work = Math.max(work, slowCallNanos);
    }

    /** Tells the node a size, and measures the round trip. */
    void send(int deliveries) {
        DistantConsumer known = consumer;
        if (known == null) {
            return;
        }
        long begun = nanos.getAsLong();
        CompletionStage<Boolean> answer;
        try {
            answer = known.readAhead(deliveries);
        } catch (MpregException ended) {
            answer = CompletableFuture.completedFuture(false);
        }
        answer.whenComplete(
                (done, failure) -> {
                    long took = nanos.getAsLong() - begun;
                    // One late answer, as after a pause of the JVM, must not make a slow method
                    // hoard.
                    roundTrip =
                            failure != null || !done
                                    ? 0
                                    : roundTrip == 0 ? took : Math.min(took, 2 * roundTrip);
                    asking = false;
                });
    }
}
