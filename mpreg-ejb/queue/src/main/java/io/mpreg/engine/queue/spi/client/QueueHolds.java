package io.mpreg.engine.queue.spi.client;

import io.mpreg.api.Ulid;
import io.mpreg.api.transaction.Acknowledgement;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.queue.spi.HoldId;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * The held acknowledgements in the queues of a node or its cluster. A <i>held</i> message is
 * delivered to nobody, has no timeout and no expiry, keeps its capacity and its ordering key, and
 * stays in its store until its transaction settles it.
 *
 * <p>A coordinator calls {@link #locate}, stores the parts, calls {@link #hold} for each, decides,
 * and calls {@link #settle} for each until that succeeds. It settles after a failed hold too.
 *
 * <p><b>Threads.</b> Thread-safe. No method waits or throws. The futures end within a bounded time,
 * possibly on a thread of a store, which must not block.
 */
public interface QueueHolds {

    /**
     * Groups acknowledgements by queue, and names the store of each. Those of FIRE_AND_FORGET
     * messages need no hold, and are left out.
     */
    List<HoldPart> locate(List<Acknowledgement> acknowledgements);

    /**
     * Holds all deliveries of a part, or none. It is safe to repeat.
     *
     * @param caller the user or application whose consumers got the deliveries
     * @return completes when the hold has the queue's durability. It fails with {@code CONFLICT} if
     *     a delivery is not in flight for the caller, and with {@code BAD_REQUEST} for a stream, a
     *     BROADCAST or a QUORUM. After any other failure the hold may be stored, even in part.
     */
    CompletableFuture<Void> hold(Caller caller, HoldId id, HoldPart part);

    /**
     * Ends the hold of a part. It is safe to repeat. A rollback also fails the caller's deliveries
     * that were never held, so that a late {@link #hold} is refused.
     *
     * @param caller as given to {@link #hold}
     * @return completes when the hold is gone for good, also if it never existed or its queue is
     *     deleted. It fails while the store cannot be reached, until an operator forgets its node,
     *     or the cluster has done without that for a day.
     */
    CompletableFuture<Void> settle(Caller caller, HoldId id, HoldPart part, HoldOutcome outcome);

    /**
     * Holds a part of this node's own store like {@link #hold}, but completes as soon as the hold
     * precedes all later writes. It is durable with the coordinator's next forced note.
     */
    CompletableFuture<Void> holdInOrder(Caller caller, HoldId id, HoldPart part);

    /**
     * Settles a part of this node's own store like {@link #settle}, but completes as soon as the
     * settlement precedes all later removals of notes. A crash that undoes it leaves the
     * coordinator's notes too, which has to settle again.
     */
    CompletableFuture<Void> settleInOrder(
            Caller caller, HoldId id, HoldPart part, HoldOutcome outcome);

    /**
     * Lists the holds of a queue in this node's own store and in the groups that it leads, wherever
     * the queue's home is.
     */
    List<HoldSummary> list(String queue);

    /**
     * Ends those of a transaction's holds that {@link #list} shows, without its coordinator. The
     * caller has checked the operator's permission.
     *
     * @return the number of their messages, once that is stored
     */
    CompletableFuture<Integer> end(String queue, Ulid transaction, HoldOutcome outcome);
}
