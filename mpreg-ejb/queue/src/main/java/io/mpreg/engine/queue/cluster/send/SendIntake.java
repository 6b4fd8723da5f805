package io.mpreg.engine.queue.cluster.send;

import io.mpreg.api.MpregException;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.SendReceipt;
import io.mpreg.engine.cluster.spi.ErrorCodec;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.spi.RecentSends;
import io.mpreg.engine.queue.spi.SendOrigin;
import io.mpreg.engine.queue.spi.StoredQueue;
import io.mpreg.engine.queue.state.QueueContents;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The batches of one node into one queue, at its owner. It refuses batches after a gap, and
 * recognises repeats unless the queue's replicas do.
 *
 * <p><b>Threads.</b> Thread-safe; the batches of an epoch come one at a time.
 */
final class SendIntake {
    /** As many ids as a sender has unconfirmed. */
    private static final int REMEMBERED = SendWindow.MAX_SENDS + SendBatch.MAX_ITEMS;

    private final LiveQueue queue;
    private final SendOrigin first;
    private final SendOrigin repeated;
    private final boolean replicated;

    // Guarded by this.
    private final Position direct = new Position();
    private final Position parked = new Position();
    private final RecentSends recent = new RecentSends(REMEMBERED);

    private static final class Position {
        long epoch;
        long next;
        int open;
    }

    SendIntake(LiveQueue queue, String node) {
        this.queue = queue;
        this.first = new SendOrigin(node, false);
        this.repeated = new SendOrigin(node, true);
        this.replicated = queue.settings().replicas() > 1;
    }

    /** Writes a batch, and returns an outcome for each send. It may wait for room in the store. */
    CompletableFuture<List<SendOutcome>> write(SendBatch batch) {
        if (!batch.ofSource() && !begin(batch)) {
            return CompletableFuture.completedFuture(batch.all(SendOutcome.NOT_TAKEN));
        }
        SendOutcome[] outcomes = new SendOutcome[batch.items().size()];
        Arrays.fill(outcomes, SendOutcome.NOT_TAKEN);
        Map<Ulid, OptionalLong> known;
        try {
            // Replicas recognise repeated sends themselves, but not those that were stored before a
            // relocation. So the messages are searched only for an unreplicated or recently
            // relocated queue.
            known =
                    replicated && queue.definition().transit().equals(StoredQueue.Transit.NONE)
                            ? Map.of()
                            : storedBefore(batch);
        } catch (MpregException unreadable) {
            // The store could not be searched for repeated sends, so accepting the batch could
            // store duplicates. Answer NOT_TAKEN for every send. The sending node tries again until
            // the sends are overdue.
            endEpoch(batch);
            end(batch, outcomes);
            return CompletableFuture.completedFuture(Arrays.asList(outcomes));
        }
        CompletableFuture<List<SendOutcome>> all = new CompletableFuture<>();
        AtomicInteger open = new AtomicInteger(1);
        Runnable done =
                () -> {
                    if (open.decrementAndGet() == 0) {
                        end(batch, outcomes);
                        all.complete(Arrays.asList(outcomes));
                    }
                };
        for (int i = 0; i < outcomes.length; i++) {
            int index = i;
            SendBatch.Item item = batch.items().get(i);
            OptionalLong offset = item.repeat() ? known.get(item.send().id()) : null;
            if (offset != null) {
                SendReceipt receipt = item.send().receipt(queue.settings().durability(), false);
                outcomes[i] =
                        SendOutcome.of(
                                offset.isPresent()
                                        ? receipt.withOffset(offset.getAsLong())
                                        : receipt);
                continue;
            }
            try {
                boolean deposited = replicated && !item.repeat() && item.firstSender().isPresent();
                if (deposited && !item.forced()) {
                    // It is written as a repeat, which no limit refuses.
                    queue.writer().checkRoom(item.send());
                }
                SendOrigin origin =
                        (item.repeat() || deposited ? repeatedBy(item) : first)
                                .with(item.stamp().orElse(null), batch.ofSource());
                CompletableFuture<SendReceipt> written =
                        item.forced()
                                ? item.send().writeBeyondLimits(queue, origin)
                                : item.send().writeTo(queue, origin, false);
                open.incrementAndGet();
                written.whenComplete(
                        (receipt, failure) -> {
                            outcomes[index] =
                                    failure == null
                                            ? SendOutcome.of(receipt)
                                            : SendOutcome.of(ErrorCodec.typed(failure), true);
                            done.run();
                        });
            } catch (RuntimeException e) {
                outcomes[i] = SendOutcome.of(ErrorCodec.typed(e), false);
                if (batch.parked() || outcomes[i].refusal() == null) {
                    endEpoch(batch);
                    break;
                }
            }
        }
        done.run();
        return all;
    }

    private SendOrigin repeatedBy(SendBatch.Item item) {
        return item.firstSender().map(node -> new SendOrigin(node, true)).orElse(repeated);
    }

    private Position position(SendBatch batch) {
        return batch.parked() ? parked : direct;
    }

    /*
     * Accepts a batch only if it is the next in its epoch (a run of consecutively numbered
     * batches), which keeps the sends in order. After a refusal the sender begins a new epoch at
     * sequence 0 and repeats its unconfirmed sends. That batch is refused while earlier ones are
     * still being written, because their messages would not yet be recognised as duplicates.
     */
    private synchronized boolean begin(SendBatch batch) {
        Position at = position(batch);
        boolean follows =
                batch.sequence() == 0
                        ? at.open == 0
                        : batch.epoch() == at.epoch && batch.sequence() == at.next;
        if (follows) {
            at.epoch = batch.epoch();
            at.next = batch.sequence() + 1;
            at.open++;
        }
        return follows;
    }

    private synchronized void endEpoch(SendBatch batch) {
        if (!batch.ofSource()) {
            position(batch).next = 0;
        }
    }

    private synchronized void end(SendBatch batch, SendOutcome[] outcomes) {
        if (batch.ofSource()) {
            return;
        }
        position(batch).open--;
        for (int i = 0; i < outcomes.length && !replicated; i++) {
            SendReceipt receipt = outcomes[i].receipt();
            if (receipt != null && !receipt.duplicate()) {
                recent.add(fingerprint(receipt.messageId()), RecentSends.NO_OFFSET);
            }
        }
    }

    /*
     * Returns the ids of the batch's repeated sends that are already stored, each with its offset
     * if it is in a stream. The hashes of recently stored ids are only in memory, and are lost in a
     * restart or a relocation of the queue. So the queue's messages and the newest part of a
     * stream's log are searched too.
     */
    private Map<Ulid, OptionalLong> storedBefore(SendBatch batch) {
        Set<Ulid> repeats = new HashSet<>();
        for (SendBatch.Item item : batch.items()) {
            if (item.repeat()) {
                repeats.add(item.send().id());
            }
        }
        if (repeats.isEmpty()) {
            return Map.of();
        }
        Set<Ulid> waiting = queue.call(state -> QueueContents.refs(state, repeats)).keySet();
        Map<Ulid, Long> retained =
                queue.stream()
                        .map(stream -> StreamTail.find(stream.store(), repeats))
                        .orElse(Map.of());
        Map<Ulid, OptionalLong> known = new HashMap<>();
        for (Ulid id : repeats) {
            Long offset = retained.get(id);
            if (offset != null) {
                known.put(id, OptionalLong.of(offset));
            } else if (waiting.contains(id) || isRecent(id)) {
                known.put(id, OptionalLong.empty());
            }
        }
        return known;
    }

    private synchronized boolean isRecent(Ulid id) {
        return recent.find(fingerprint(id)).isPresent();
    }

    /* This memory serves one queue, so its number does not matter. */
    private static long fingerprint(Ulid id) {
        return RecentSends.fingerprint(0, id);
    }
}
