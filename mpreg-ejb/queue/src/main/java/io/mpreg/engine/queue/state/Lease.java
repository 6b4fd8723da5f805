package io.mpreg.engine.queue.state;

import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/**
 * The first deliveries of consecutive offsets to one consumer, as one object. A message has its
 * <i>place</i> in it, counted from 0. {@link StreamLeases} has the rules. Guarded by the queue's
 * lock; what the public methods return does not change after the grant.
 */
public final class Lease {

    final ConsumerState consumer;
    final GroupFeed feed;
    final long offset;
    final long firstNumber;
    final long firstOrder;

    /** The monotonic time in milliseconds at which its open messages time out. */
    final long deadline;

    /** The places of the messages that are neither settled nor ordinary deliveries. */
    final BitSet open;

    /** The ordinary deliveries by their places; null until the first. */
    @Nullable DeliveryState @Nullable [] singles;

    private final BlockHeads block;
    private final BitSet granted;
    private final long handedAt;

    /** The values that the queue gives to a new lease. */
    record Terms(long firstNumber, long firstOrder, long handedAt, long deadline) {}

    Lease(
            ConsumerState consumer,
            StreamFeeds.Load load,
            BlockHeads block,
            BitSet granted,
            Terms terms) {
        this.consumer = consumer;
        this.feed = load.feed();
        this.offset = load.from();
        this.block = block;
        this.granted = granted;
        this.open = (BitSet) granted.clone();
        this.firstNumber = terms.firstNumber;
        this.firstOrder = terms.firstOrder;
        this.handedAt = terms.handedAt;
        this.deadline = terms.deadline;
    }

    public BlockHeads block() {
        return block;
    }

    /** Returns the places of the leased messages, in a new set. */
    public BitSet granted() {
        return (BitSet) granted.clone();
    }

    /** Returns the delivery number of place 0. */
    public long firstNumber() {
        return firstNumber;
    }

    /** Returns the monotonic time of the grant in nanoseconds. */
    public long handedAt() {
        return handedAt;
    }
}
