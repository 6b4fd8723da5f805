package io.mpreg.engine.queue.cluster.consume;

import io.mpreg.engine.queue.cluster.directory.OwnerContext;
import io.mpreg.engine.queue.cluster.directory.QueueLocation;
import io.mpreg.engine.queue.spi.client.PullGrant;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The grant of a {@link RoamingConsumer}. It waits until an owner has accepted the consumer, and
 * breaks off when the consumer leaves that owner. Once drained, it fails if no owner comes in time.
 *
 * <p><b>Threads.</b> Thread-safe. It calls attachments outside its lock.
 */
final class RoamingGrant implements PullGrant {

    private static final long NOT_DRAINED = Long.MIN_VALUE;

    private final int max;
    private final OwnerContext context;
    private final Runnable wake;
    private final CompletableFuture<Integer> ended = new CompletableFuture<>();

    // Guarded by this.
    private @Nullable OwnerAttachment at;
    private long drainedAt = NOT_DRAINED;

    /** The owner's grant; null before it is made, and after the owner has failed it. */
    private @Nullable PullGrant placed;

    /** True if the owner cannot answer, because the queue is leaving it. */
    private boolean refused;

    /**
     * Creates a grant that no owner has yet.
     *
     * @param wake makes the consumer's loop call {@link #supervise}
     */
    RoamingGrant(int max, OwnerContext context, Runnable wake) {
        this.max = max;
        this.context = context;
        this.wake = wake;
    }

    @Override
    public CompletableFuture<Integer> ended() {
        return ended;
    }

    @Override
    public void drain() {
        PullGrant present;
        synchronized (this) {
            drainedAt = drainedAt == NOT_DRAINED ? context.now() : drainedAt;
            present = placed;
        }
        if (present != null) {
            present.drain();
        } else {
            wake.run();
        }
    }

    /** Passes the grant to an attachment, unless one has it; returns whether one has it now. */
    boolean place(@Nullable OwnerAttachment present) {
        synchronized (this) {
            if (at != null || present == null || !present.isAccepted() || ended.isDone()) {
                return at != null;
            }
            at = present;
        }
        PullGrant made = present.grant(max);
        boolean drained;
        synchronized (this) {
            placed = made;
            drained = drainedAt != NOT_DRAINED;
        }
        made.ended().whenComplete(this::answered);
        if (drained) {
            made.drain();
        }
        return true;
    }

    private void answered(@Nullable Integer deliveries, @Nullable Throwable failure) {
        if (deliveries != null) {
            ended.complete(deliveries);
            return;
        }
        synchronized (this) {
            placed = null;
            refused = true;
        }
        wake.run();
    }

    /**
     * Follows the consumer's attachment.
     *
     * @return true if the grant waits for an owner with a time limit, and needs another look soon
     */
    @SuppressWarnings("ReferenceEquality") // the same instance
    boolean supervise(@Nullable OwnerAttachment present, QueueLocation location, String queue) {
        boolean hasOwner = place(present);
        boolean left;
        long since;
        synchronized (this) {
            left = at != null && at != present;
            since = hasOwner && !refused ? NOT_DRAINED : drainedAt;
        }
        if (left) {
            ended.complete(BROKEN);
        } else if (since != NOT_DRAINED
                && location.isOverdue(context.now() - since, context.settings())) {
            ended.completeExceptionally(location.refusal(queue, false));
        }
        return since != NOT_DRAINED && !ended.isDone();
    }
}
