package io.mpreg.engine.queue.cluster.send;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregException;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.live.QueueSend;
import io.mpreg.engine.queue.live.WriteResult;
import io.mpreg.engine.queue.state.Copy;
import io.mpreg.engine.queue.state.QueueContents;
import io.mpreg.engine.topic.QueueKind;
import io.mpreg.wire.transaction.RefusalKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Forwards the messages of a parking queue or a holding queue in order, one batch at a time. A
 * message leaves the store only after its queue has confirmed it. The next batch waits for that
 * removal, so that a crash repeats one at most.
 *
 * <p><b>Threads.</b> One {@link #forward} at a time; any thread may ask for the positions.
 */
final class SendForwarder {

    /** The way of the messages. */
    interface Route {
        /**
         * Offers sends to their queue. There may be no outcomes behind the first that is not
         * stored.
         */
        CompletableFuture<List<SendOutcome>> offer(String queue, List<SendBatch.Item> items);

        /** Stores the dead letter of a message that its queue can never take. */
        CompletableFuture<?> divert(QueueSend dead);

        /** Called when messages have left the queue, before that is stored. */
        default void removing() {}
    }

    /**
     * The result of a batch.
     *
     * @param removed the number of messages that have left
     * @param refusal that of the oldest message, if it stays for that reason
     */
    record Round(int removed, Optional<MpregException> refusal) {
        static final Round NOTHING = new Round(0, Optional.empty());
    }

    final LiveQueue queue;

    private final Executor executor;

    /** The number of messages that have left; it changes under the queue's lock. */
    private final AtomicLong forwarded = new AtomicLong();

    /** The size of the next batch, so that little is read for a queue with little room. */
    private int limit = SendBatch.MAX_ITEMS;

    /** The leading messages that an earlier start or leader may have forwarded. */
    private int inherited;

    /** The leading messages that this node may have forwarded. */
    private int uncertain;

    SendForwarder(LiveQueue queue, Executor executor) {
        this.queue = queue;
        this.executor = executor;
        this.inherited = Math.min(SendBatch.MAX_ITEMS, queue.call(QueueContents::depth));
    }

    /** Returns the position of the oldest message. */
    long position() {
        return forwarded.get();
    }

    /** Returns the position behind the newest message. */
    long end() {
        return queue.call(state -> forwarded.get() + QueueContents.depth(state));
    }

    /** Forwards one batch. */
    CompletableFuture<Round> forward(Route route) {
        List<WrappedSend> batch = queue.isClosed() || queue.isFrozen() ? List.of() : oldest();
        if (batch.isEmpty()) {
            return CompletableFuture.completedFuture(Round.NOTHING);
        }
        List<SendBatch.Item> items = new ArrayList<>(batch.size());
        for (WrappedSend one : batch) {
            items.add(mayBeStored(items.size(), one.send()) ? one.item().repeated() : one.item());
        }
        return route.offer(batch.get(0).queue(), items)
                .thenComposeAsync(outcomes -> settle(batch, outcomes, route), executor);
    }

    private List<WrappedSend> oldest() {
        List<WrappedSend> batch = new ArrayList<>();
        long bytes = 0;
        for (Copy copy : queue.call(state -> QueueContents.oldest(state, limit))) {
            batch.add(
                    WrappedSend.in(
                            queue.name(),
                            Objects.requireNonNullElseGet(
                                    copy.cached(), () -> queue.read(copy.ref()))));
            bytes += copy.size();
            if (bytes >= SendBatch.FULL_BYTES) {
                break;
            }
        }
        return batch;
    }

    /*
     * Returns whether to flag a send as a possible repeat, so that its target checks for a
     * duplicate. After a restart or a change of leader, the first 'inherited' messages may have
     * been forwarded already. They are flagged, except for EXACTLY_ONCE messages from another
     * cluster: their target has refused them before, usually for being full, and a replicated queue
     * accepts flagged sends even when full. Deduplication catches their repeats instead.
     */
    private boolean mayBeStored(int index, QueueSend send) {
        return index < uncertain
                || (index < inherited
                        && (QueueKind.of(queue.name()) == QueueKind.PARKED
                                || send.terms().guarantee() != Guarantee.EXACTLY_ONCE));
    }

    private CompletableFuture<Round> settle(
            List<WrappedSend> batch, List<SendOutcome> outcomes, Route route) {
        for (int i = uncertain; i < outcomes.size(); i++) {
            if (outcomes.get(i).mayBeStored()) {
                uncertain = i + 1;
            }
        }
        int confirmed = (int) outcomes.stream().takeWhile(one -> one.receipt() != null).count();
        limit =
                Math.max(
                        1,
                        Math.min(
                                SendBatch.MAX_ITEMS,
                                2 * (confirmed == batch.size() ? limit : confirmed)));
        if (confirmed > 0) {
            return remove(confirmed, route);
        }
        MpregException refusal = outcomes.get(0).refusal();
        QueueSend oldest = batch.get(0).send();
        if (refusal == null || !diverts(oldest, refusal)) {
            return CompletableFuture.completedFuture(new Round(0, Optional.ofNullable(refusal)));
        }
        String reason =
                "queue '" + batch.get(0).queue() + "' has refused it: " + refusal.getMessage();
        return route.divert(QueueSend.dead(oldest.id(), oldest.content(), reason))
                .thenComposeAsync(stored -> remove(1, route), executor);
    }

    /** Returns whether a refusal makes a forwarded message a dead letter. */
    static boolean diverts(QueueSend send, MpregException refusal) {
        return send.deadReason().isEmpty()
                && RefusalKind.isFinal(
                        refusal, ErrorCode.FORBIDDEN, ErrorCode.CONFLICT, ErrorCode.PROTOCOL);
    }

    /** Removes the oldest messages. */
    CompletableFuture<Round> remove(int count, Route route) {
        uncertain = Math.max(0, uncertain - count);
        inherited = Math.max(0, inherited - count);
        WriteResult removed = new WriteResult();
        queue.call(
                removed,
                state -> {
                    QueueContents.removeOldest(state, count);
                    return forwarded.addAndGet(count);
                });
        route.removing();
        return removed.thenApply(stored -> new Round(count, Optional.empty()));
    }
}
