package io.mpreg.engine.queue.live;

import io.mpreg.api.MpregLimitException;
import io.mpreg.api.queue.SendReceipt;
import io.mpreg.api.spi.RefusedStage;
import io.mpreg.engine.queue.capacity.QueueCapacity;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Creates the refusals of a full queue. The retry advice is the time that its consumers need to
 * free a quarter of it at their recent rate. Refusals are frequent under overload, so senders share
 * one instance for a short time.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class FullQueueRefusals {

    /** The share of the queue that should be free before senders retry. */
    private static final double PART = 0.25;

    private static final long MIN_RETRY_MS = 5;
    private static final long MAX_RETRY_MS = 1_000;

    /** The time for which a refusal is reused. */
    private static final long FRESH_MS = 100;

    /** Refusals that come this close together do not each read the clock. */
    private static final long DENSE_MS = 1;

    private static final int UNTIMED = 32;

    private final LiveQueue queue;
    private final QueueCapacity capacity;
    private volatile @Nullable CachedRefusal messages;
    private volatile @Nullable CachedRefusal bytes;
    private volatile long looked;

    /*
     * How many more sends get the cached refusal without a check of its age, which saves clock
     * reads in a flood. A race only changes when that check happens, so no lock is needed.
     */
    private int untimed;

    FullQueueRefusals(LiveQueue queue, QueueCapacity capacity) {
        this.queue = queue;
        this.capacity = capacity;
    }

    /** Returns the refusal for the message limit. */
    RefusedStage<SendReceipt> ofMessages() {
        CachedRefusal said = messages;
        int left = untimed;
        if (said != null && left > 0) {
            untimed = left - 1;
            return said.outcome;
        }
        long now = queue.shared().now();
        untimed = now - looked <= DENSE_MS ? UNTIMED : 0;
        looked = now;
        if (said == null || said.isOld(now)) {
            said = new CachedRefusal(refusal("messages", capacity.messages().limit()), now);
            messages = said;
        }
        return said.outcome;
    }

    /** Makes the next refusal read the clock, because the queue has accepted messages. */
    void changed() {
        untimed = 0;
    }

    /** Returns the refusal for the byte limit. */
    RefusedStage<SendReceipt> ofBytes() {
        long now = queue.shared().now();
        CachedRefusal said = bytes;
        if (said == null || said.isOld(now)) {
            said = new CachedRefusal(refusal("bytes", capacity.bytes().limit()), now);
            bytes = said;
        }
        return said.outcome;
    }

    /** Returns the refusal of a queue whose groups are all orphans. */
    MpregLimitException ofOrphans() {
        return MpregLimitException.refusal(
                "queue '"
                        + queue.name()
                        + "' is full, and no application declares its consumers any more; deploy one again, or stop sending to it",
                Map.of(
                        QueueWriter.ORPHANED,
                        true,
                        "queue",
                        queue.name(),
                        "limit",
                        (long) queue.settings().maxDepth(),
                        "retryAfterMs",
                        MAX_RETRY_MS));
    }

    private MpregLimitException refusal(String what, long limit) {
        return MpregLimitException.refusal(
                "queue '"
                        + queue.name()
                        + "' is at its capacity of "
                        + limit
                        + " "
                        + what
                        + queue.largestBacklog().map(most -> ": " + most.describe()).orElse("")
                        + (capacity.dead() > 0
                                ? "; redrive or purge its dead letters, which count too"
                                : ""),
                Map.of("queue", queue.name(), "limit", limit, "retryAfterMs", retryAfterMs()));
    }

    private long retryAfterMs() {
        double leaving = capacity.messages().taken() * PART;
        double seconds = leaving / queue.rate().perSecond();
        return (long) Math.max(MIN_RETRY_MS, Math.min(MAX_RETRY_MS, seconds * 1_000));
    }

    /** A refusal and the monotonic time of its creation. */
    private record CachedRefusal(RefusedStage<SendReceipt> outcome, long at) {

        CachedRefusal(MpregLimitException refusal, long at) {
            this(new RefusedStage<>(refusal), at);
        }

        boolean isOld(long now) {
            return now - at >= FRESH_MS;
        }
    }
}
