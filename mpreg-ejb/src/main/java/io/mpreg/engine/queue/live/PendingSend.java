package io.mpreg.engine.queue.live;

import io.mpreg.api.MpregException;
import io.mpreg.api.queue.Durability;
import io.mpreg.api.queue.SendReceipt;
import io.mpreg.engine.queue.spi.DedupeKey;
import io.mpreg.engine.queue.spi.QueueStore;
import io.mpreg.engine.queue.spi.StoredMessage;
import io.mpreg.engine.queue.state.Deduplication;
import io.mpreg.engine.queue.state.PendingAddressees;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A message on its way into a queue: its id is known and its room taken, and it is visible when the
 * store has it.
 *
 * <p><b>Threads.</b> The store tells its progress on one thread; the outcome completes there, so it
 * is not shown to applications.
 */
public final class PendingSend implements QueueStore.Progress {

    /** What is to be stored; settled before the store gets it. */
    StoredMessage message;

    final int size;

    /** By what it would be known if it came again; none if that does not matter. */
    final List<DedupeKey> keys;

    final CompletableFuture<SendReceipt> outcome = new CompletableFuture<>();

    /** When it began, by the time in queues. */
    final long since;

    private final LiveQueue queue;

    /** Null unless the message is a BROADCAST or QUORUM. */
    @Nullable PendingAddressees addressees;

    // Set when the store confirms the message.
    long ref;
    Durability durability = Durability.MEMORY;

    /** What has to be done onStored the storing of the message and the first sight of it. */
    private final @Nullable Runnable onStored;

    PendingSend(
            LiveQueue queue,
            StoredMessage message,
            int size,
            List<DedupeKey> keys,
            @Nullable Runnable onStored) {
        this.queue = queue;
        this.since = queue.shared().now();
        this.onStored = onStored;
        this.message = message;
        this.size = size;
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

    @Override
    public void failed(MpregException reason) {
        queue.writer().abandon(this);
        outcome.completeExceptionally(reason);
    }
}
