package io.mpreg.engine.queue.spi.client;

import io.mpreg.api.MpregException;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.SendReceipt;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.queue.spi.DeliveryTerms;
import io.mpreg.engine.queue.spi.MessageContent;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Checked sends of which none overtakes a refused one, for a sender that keeps what a queue does
 * not take. It keeps them in a <i>holding queue</i>: a queue without consumers, replicated or not,
 * whose messages are wrapped sends.
 *
 * <p><b>Threads.</b> Thread-safe. A method may wait for room in the store, but not for other nodes.
 */
public interface OrderedSends {

    /** The most sends that one offer takes. */
    int MAX_BATCH = 256;

    /** The bytes of content at which a batch ends. */
    int BATCH_BYTES = 256 << 10;

    /**
     * A checked message for one queue.
     *
     * @param ownLife true if the sender has set a time to live, even an endless one
     * @param creator the maker of the queue if it is missing; null if it must exist
     * @param repeat true if an earlier attempt may have stored it
     * @param moveKey if not empty, it comes from another queue, and is a duplicate only of a send
     *     with this key
     * @param repeatAfterMs the time since an attempt with that key whose outcome is unknown; 0 if
     *     there was none
     * @param additional true for the copy of a fan-out, which a queue with only orphans may miss
     * @param once true if an earlier such send with its id makes it a duplicate
     */
    record Send(
            String queue,
            Ulid id,
            MessageContent content,
            DeliveryTerms terms,
            boolean ownLife,
            @Nullable Permissions creator,
            boolean repeat,
            String moveKey,
            long repeatAfterMs,
            boolean additional,
            boolean once) {
        /** Creates a send that comes from no other queue. */
        public Send(
                String queue,
                Ulid id,
                MessageContent content,
                DeliveryTerms terms,
                boolean ownLife,
                @Nullable Permissions creator,
                boolean repeat) {
            this(queue, id, content, terms, ownLife, creator, repeat, "", 0, false, false);
        }

        /** Returns this send after an attempt that may have stored it. */
        public Send repeated() {
            return new Send(
                    queue,
                    id,
                    content,
                    terms,
                    ownLife,
                    creator,
                    true,
                    moveKey,
                    repeatAfterMs,
                    additional,
                    once);
        }

        /** Returns this send as one that its queue takes once, whatever its guarantee. */
        public Send onlyOnce() {
            return new Send(
                    queue,
                    id,
                    content,
                    terms,
                    ownLife,
                    creator,
                    repeat,
                    moveKey,
                    repeatAfterMs,
                    additional,
                    true);
        }
    }

    /**
     * The result of an offer.
     *
     * @param stored the receipts of the leading sends
     * @param refusal the refusal of the next send; empty if it only has to be offered again
     * @param uncertain the number of sends after the stored ones that may be stored too
     */
    record Taken(List<SendReceipt> stored, Optional<MpregException> refusal, int uncertain) {}

    /** Returns the number of replicas of a queue; 0 if this node knows no such queue. */
    int replicas(String queue);

    /**
     * Starts a send if the queue is in this node's own store and has room; otherwise returns null.
     */
    @Nullable CompletableFuture<SendReceipt> writeHere(Send send);

    /** Offers the first batch of some sends to their one queue. The future never fails. */
    CompletableFuture<Taken> offer(Collection<Send> sends);

    /** Returns a send as a message of a holding queue. */
    Send wrap(String holdingQueue, Send send);

    /**
     * Moves the oldest messages of a holding queue to their queue, and returns how many; none
     * unless this node owns or leads the holding queue. A message that its queue can never take
     * becomes unroutable. Call it again only after its future has completed.
     *
     * @param successor another holding queue that takes them instead
     */
    CompletableFuture<Integer> forward(String holdingQueue, Optional<String> successor);

    /** Returns the number of messages that wait in a queue, as its owner counts them. */
    CompletableFuture<Long> depth(String queue);
}
