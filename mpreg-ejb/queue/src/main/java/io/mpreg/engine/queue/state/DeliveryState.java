package io.mpreg.engine.queue.state;

import io.mpreg.api.queue.ExceptionText;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The queue's view of a delivery. A subclass adds the content for the listener. Guarded by the
 * queue's lock, except for the volatile fields.
 */
public abstract class DeliveryState extends TimedDelivery<DeliveryState> {

    final long number;
    private final @Nullable Copy copy;

    volatile boolean settled;

    /** True while it counts among the {@link ConsumerState#buffered} ones. */
    private boolean buffered;

    /** The monotonic time before which it does not time out. */
    long aliveUntil = Long.MIN_VALUE;

    private volatile long handedAt = -1;

    /** Set before the delivery leaves the step that has made it. */
    int recalls = -1;

    /** The exception for which it is rejected. */
    Optional<ExceptionText> exception = Optional.empty();

    /** The progress of storing a raised crash count before the listener runs. */
    enum Watch {
        NONE,
        DUE,
        /** The store has another count than the copy. */
        COUNTED
    }

    /** Set before the delivery leaves the step that has made it. */
    Watch watch = Watch.NONE;

    /**
     * Creates a delivery. The copy is null for a FIRE_AND_FORGET message, which is never settled.
     */
    protected DeliveryState(@Nullable Copy copy, long number) {

        this.copy = copy;
        this.number = number;
    }

    /** Returns the approximate heap size of a FIRE_AND_FORGET delivery. */
    protected abstract int heapBytes();

    protected abstract ConsumerState consumer();

    @Override
    public final long number() {
        return number;
    }

    /**
     * Returns how often its consumer's deliveries were recalled before this one; negative unless
     * the queue keeps one order.
     */
    public final int recalls() {
        return recalls;
    }

    public final boolean hasCopy() {
        return copy != null;
    }

    public final Copy copy() {
        return Objects.requireNonNull(copy, "a FIRE_AND_FORGET delivery has no copy");
    }

    /** Records that the delivery waits in a buffer; returns false if it is settled already. */
    public final boolean enterBuffer() {
        if (!settled && !buffered) {
            buffered = true;
            consumer().buffered++;
        }
        return buffered;
    }

    /** Records that the delivery has left its buffer, if it was in one. */
    public final void leaveBuffer() {
        if (buffered) {
            buffered = false;
            consumer().buffered--;
        }
    }

    public final boolean isSettled() {
        return settled;
    }

    /**
     * Returns the monotonic nanoseconds at which the listener got the delivery; negative until
     * then.
     */
    public final long handedAt() {
        return handedAt;
    }

    /**
     * Records the hand-over to the listener. This is the only input that comes without the lock.
     */
    public final void handed(long nanos) {
        handedAt = nanos;
    }

    /** Returns whether {@link Crashes#admit} must come before the listener. */
    public final boolean isWatched() {
        return watch == Watch.DUE;
    }
}
