package io.mpreg.engine.queue.live;

import io.mpreg.api.MpregException;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.Durability;
import io.mpreg.api.queue.SendReceipt;
import io.mpreg.engine.queue.spi.Addressee;
import io.mpreg.engine.queue.spi.ConsumerName;
import io.mpreg.engine.queue.spi.DedupeKey;
import io.mpreg.engine.queue.spi.QueueStore;
import io.mpreg.engine.queue.spi.StoredMessage;
import java.util.ArrayList;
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

    /** Addressees that gave up being one meanwhile; guarded by the queue's lock. */
    private @Nullable List<ConsumerName> left;

    /** What has to be done between the storing of the message and the first sight of it. */
    private final @Nullable Runnable between;

    PendingSend(
            LiveQueue queue,
            StoredMessage message,
            int size,
            List<DedupeKey> keys,
            @Nullable Runnable between) {
        this.queue = queue;
        this.since = queue.hub().now();
        this.between = between;
        this.message = message;
        this.size = size;
        this.keys = keys;
    }

    /** Gives the message those for whom it waits. */
    public void address(List<Addressee> who) {
        message = message.to(who);
        left = new ArrayList<>(0);
    }

    /** A consumer was closed that may be among the addressees. */
    public void leaves(ConsumerName who) {
        boolean waited = message.head().addressees().stream().anyMatch(a -> a.name().equals(who));
        if (waited && left != null && !left.contains(who)) {
            left.add(who);
        }
    }

    /** The addressees that gave up being one. */
    public List<ConsumerName> left() {
        return left == null ? List.of() : left;
    }

    First first() {
        return new First(message.head().id(), outcome);
    }

    @Override
    public void reached(long ref, Durability level) {
        if (between != null) {
            between.run();
        }
        Stored stored = new Stored(this, ref, level);
        List<Stored> arriving = queue.hub().batches.arriving(queue);
        if (arriving == null) {
            queue.writer().show(List.of(stored));
        } else {
            arriving.add(stored);
        }
    }

    /**
     * A message that the store has.
     *
     * @param level how safe it is
     */
    record Stored(PendingSend sending, long ref, Durability level) {

        /** It can be seen: the sender may know. */
        void confirm() {
            StoredMessage message = sending.message;
            sending.outcome.complete(
                    new SendReceipt(
                            message.head().id(), QueueEvents.correlation(message), false, level));
        }
    }

    @Override
    public void failed(MpregException reason) {
        queue.writer().abandon(this);
        outcome.completeExceptionally(reason);
    }

    /**
     * The send that first brought something which may come again.
     *
     * @param id the id of its message
     * @param outcome what became of it
     */
    public record First(Ulid id, CompletableFuture<SendReceipt> outcome) {

        /** One that ended well. */
        public static First known(Ulid id) {
            return new First(
                    id,
                    CompletableFuture.completedFuture(
                            new SendReceipt(id, id.toString(), false, Durability.DISK)));
        }
    }
}
