package io.mpreg.engine.queue.live;

import io.mpreg.api.MpregException;
import io.mpreg.api.queue.Durability;
import io.mpreg.api.queue.SendReceipt;
import io.mpreg.engine.queue.capacity.QueueCapacity;
import io.mpreg.engine.queue.spi.DedupeKey;
import io.mpreg.engine.queue.spi.QueueStore;
import io.mpreg.engine.queue.spi.StoredMessage;
import io.mpreg.engine.queue.state.Deduplication;
import io.mpreg.engine.queue.state.PendingAddressees;
import io.mpreg.engine.queue.state.QueueState;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A message that is being stored. Its keys are claimed and its capacity is taken, but consumers
 * cannot see it yet.
 *
 * <p><b>Threads.</b> The outcome completes on the store's thread, so applications never get it
 * directly.
 */
final class PendingSend implements QueueStore.Progress {

    /** The message; it does not change once the store has it. */
    StoredMessage message;

    final int size;

    /** The deduplication keys; may be empty. */
    final List<DedupeKey> keys;

    final CompletableFuture<SendReceipt> outcome = new CompletableFuture<>();

    /** The monotonic time of the send. */
    final long since;

    private final LiveQueue queue;

    /** Null unless the message is a BROADCAST or QUORUM. */
    @Nullable PendingAddressees addressees;

    /** True if the message goes to a stream's log. */
    final boolean appended;

    /** False if the message takes its capacity only when it is stored. */
    boolean reserved = true;

    // Set when the store confirms the message. The reference of an appended one is its offset.
    long ref;
    Durability durability = Durability.MEMORY;

    /** Runs after the message is stored and before it becomes deliverable. */
    private final @Nullable Runnable onStored;

    PendingSend(
            LiveQueue queue,
            StoredMessage message,
            boolean appended,
            List<DedupeKey> keys,
            @Nullable Runnable onStored) {
        this.queue = queue;
        this.since = queue.shared().now();
        this.onStored = onStored;
        this.message = message;
        this.size = message.content().size();
        this.appended = appended;
        this.keys = keys;
    }

    void address(PendingAddressees chosen) {
        addressees = chosen;
        message = message.to(chosen.all());
    }

    Deduplication.FirstSend first() {
        return new Deduplication.FirstSend(message.head().id(), outcome);
    }

    @Override
    public void reached(long ref, Durability level) {
        if (onStored != null) {
            onStored.run();
        }
        this.ref = ref;
        this.durability = level;
        queue.shared().batches.add(queue, this);
    }

    /** Makes the stored message deliverable, within a step. */
    void enter(QueueState state, QueueCapacity capacity) {
        if (appended) {
            capacity.release(size);
            state.streamFeeds().appended(ref);
        } else {
            if (!reserved) {
                capacity.force(size);
            }
            state.intake().accept(ref, message, size, since, addressees);
        }
    }

    /** Gives the sender of the deliverable message its receipt. */
    void confirm() {
        outcome.complete(appended ? receipt(durability).withOffset(ref) : receipt(durability));
    }

    private SendReceipt receipt(Durability level) {
        return new SendReceipt(message.head().id(), QueueEvents.correlation(message), false, level);
    }

    @Override
    public void failed(MpregException reason) {
        queue.writer().abandon(this);
        outcome.completeExceptionally(reason);
    }

    @Override
    public void storedBefore() {
        queue.writer().abandon(this);
        outcome.complete(receipt(Durability.DISK));
    }

    @Override
    public void storedBefore(long offset) {
        queue.writer().abandon(this);
        outcome.complete(receipt(Durability.DISK).withOffset(offset));
    }
}
