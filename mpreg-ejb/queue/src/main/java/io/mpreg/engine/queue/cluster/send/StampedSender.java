package io.mpreg.engine.queue.cluster.send;

import io.mpreg.api.MpregException;
import io.mpreg.api.queue.Durability;
import io.mpreg.api.queue.SendReceipt;
import io.mpreg.engine.cluster.spi.ErrorCodec;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.live.QueueSend;
import io.mpreg.engine.queue.spi.DedupeKey;
import io.mpreg.wire.transaction.DeliveryStamp;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/**
 * Offers sends that their source keeps until they are confirmed. Each batch goes to the queue's
 * owner once, and ends at its first refusal. Repeating it is left to the source, and the queue
 * recognises that by the stamps.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class StampedSender {

    /**
     * A send.
     *
     * @param forced true if even a full queue takes it
     */
    public record Send(QueueSend send, DedupeKey.Stamped key, boolean forced) {
        /** Returns whether it would become a dead letter if it met a refusal while parked. */
        public boolean isDivertedBy(MpregException refusal) {
            return SendForwarder.diverts(send, refusal);
        }

        private SendBatch.Item item(DedupeKey.Stamped stamp) {
            return new SendBatch.Item(send, false, Optional.empty(), forced, Optional.of(stamp));
        }
    }

    /**
     * The result of a send. Without a receipt and a refusal, its queue has not taken it.
     *
     * @param mayBeStored false if it has certainly had no effect
     */
    public record Outcome(
            Optional<SendReceipt> receipt, Optional<MpregException> refusal, boolean mayBeStored) {
        /** The outcome of a send whose owner has not answered. */
        public static final Outcome UNKNOWN = of(SendOutcome.UNKNOWN);

        private static Outcome of(SendOutcome outcome) {
            return new Outcome(
                    Optional.ofNullable(outcome.receipt()),
                    Optional.ofNullable(outcome.refusal()),
                    outcome.mayBeStored());
        }

        /** Returns whether the queue will recognise the send after a restart. */
        public boolean isLasting() {
            return receipt.filter(one -> one.durability() != Durability.MEMORY && !one.parked())
                    .isPresent();
        }
    }

    private final OrderedSender.Destinations queues;

    public StampedSender(OrderedSender.Destinations queues) {
        this.queues = queues;
    }

    /** Offers sends to a queue. The result has an outcome for each, and never fails. */
    public CompletableFuture<List<Outcome>> offer(String queue, List<Send> sends) {
        List<SendBatch.Item> items = sends.stream().map(one -> one.item(one.key)).toList();
        return CompletableFuture.completedFuture(SendBatch.ofSource(queue, items))
                .thenCompose(this::write)
                .exceptionally(failure -> Collections.nCopies(items.size(), SendOutcome.UNKNOWN))
                .thenApply(
                        outcomes ->
                                IntStream.range(0, items.size())
                                        .mapToObj(
                                                i ->
                                                        i < outcomes.size()
                                                                ? outcomes.get(i)
                                                                : SendOutcome.NOT_TAKEN)
                                        .map(Outcome::of)
                                        .toList());
    }

    private CompletableFuture<List<SendOutcome>> write(SendBatch batch) {
        LiveQueue own =
                queues.parking().isAhead(batch.queue()) ? null : queues.pinOwn(batch.queue());
        if (own != null) {
            return own.pins().unpinAfter(() -> new SendIntake(own, "").write(batch));
        }
        return queues.isShared(batch.queue())
                ? queues.parking().offer(batch)
                : CompletableFuture.completedFuture(List.of());
    }

    /**
     * Parks a send on this node, which confirms it. It reaches its queue at any later time, so its
     * stamp gets a source of its own, which nothing settles or fences.
     */
    public CompletableFuture<Outcome> park(String queue, Send send) {
        DeliveryStamp stamp = send.key.stamp();
        DedupeKey.Stamped lasting =
                new DedupeKey.Stamped(
                        new DeliveryStamp(
                                ~stamp.source(),
                                stamp.number(),
                                0,
                                stamp.openFrom(),
                                stamp.openTo()),
                        send.key.send());
        return queues.parking()
                .park(queue, send.item(lasting))
                .handle(
                        (receipt, failure) ->
                                Outcome.of(
                                        failure == null
                                                ? SendOutcome.of(
                                                        send.send.receipt(
                                                                receipt.durability(), true))
                                                : new SendOutcome(
                                                        null, ErrorCodec.typed(failure), false)));
    }
}
