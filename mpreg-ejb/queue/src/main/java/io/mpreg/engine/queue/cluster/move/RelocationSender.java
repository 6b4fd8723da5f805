package io.mpreg.engine.queue.cluster.move;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.engine.queue.cluster.directory.OwnerContext;
import io.mpreg.engine.queue.definition.QueueHome;
import io.mpreg.engine.queue.host.HostedQueue;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.spi.StoredCopies;
import io.mpreg.engine.queue.spi.StoredMark;
import io.mpreg.engine.queue.spi.StoredMessage;
import io.mpreg.engine.queue.spi.StoredQueue;
import io.mpreg.engine.queue.spi.StreamStore;
import io.mpreg.engine.queue.state.QueueContents;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The sending end of a relocation. Most of a queue is copied while it serves, and only the changes
 * since then after it has closed. It removes nothing here.
 *
 * <p><b>Threads.</b> Used by one worker at a time.
 */
final class RelocationSender {

    /** The rounds after which a queue closes although its senders are as fast as the transfer. */
    private static final int MAX_ROUNDS = 6;

    /** The estimated heap for each message: its entry here, and those of a listing of the queue. */
    private static final long MESSAGE_BYTES = 512;

    private final OwnerContext context;
    private final HostedQueue source;
    private final LiveQueue queue;
    private final long attempt;
    private final QueueHome home;
    private final MoveCarrier carrier;
    private final Runnable check;
    private final BooleanSupplier urgent;
    private final boolean isStream;
    private final int edits;

    /** The copied messages by reference, in their order. */
    private final Map<Long, QueueContents.Message> transferred = new LinkedHashMap<>();

    /** The messages that could not be read, as is usual for one that has just been acknowledged. */
    private final Map<Long, MpregException> unread = new HashMap<>();

    private long nextOffset;
    private long steps;
    private long booked;

    /**
     * Prepares a transfer.
     *
     * @param check runs before each step, and throws if the relocation is to end
     * @param urgent true if the relocation may exceed the memory budget
     */
    RelocationSender(
            OwnerContext context,
            HostedQueue source,
            long attempt,
            QueueHome home,
            MoveCarrier carrier,
            Runnable check,
            BooleanSupplier urgent) {
        this.urgent = urgent;
        this.context = context;
        this.source = source;
        this.queue = source.queue();
        this.attempt = attempt;
        this.home = home;
        this.carrier = carrier;
        this.check = check;
        this.isStream = queue.stream().isPresent();
        this.edits = queue.pins().edits();
    }

    /** Has the receiver create the staged queue. */
    CompletableFuture<Void> begin() {
        return send(isStream ? log().bytes() : 0, List.of(), batch(List.of(), List.of(), false));
    }

    /** Copies the serving queue until little is left. */
    CompletableFuture<Void> catchUp() {
        return round(1);
    }

    /** Releases the memory of the relocation. */
    void close() {
        context.shared().account.release(booked);
    }

    private void book() {
        long messages = queue.load() + queue.call(state -> state.deadLetters().all().size());
        long more = Math.max(0, Math.max(messages, transferred.size()) * MESSAGE_BYTES - booked);
        RelocationReceiver.reserve(context, more);
        booked += more;
    }

    private CompletableFuture<Void> round(int number) {
        check.run();
        if (!urgent.getAsBoolean()) {
            book();
        }
        long before = steps;
        List<QueueContents.Message> fresh =
                queue.call(
                        state ->
                                QueueContents.list(
                                        state,
                                        queue.number(),
                                        copy -> !transferred.containsKey(copy.ref())));
        List<QueueContents.Message> stable =
                fresh.stream().takeWhile(RelocationSender::isStable).toList();
        return transferMessages(stable, false)
                .thenCompose(done -> transferLog())
                .thenCompose(
                        done ->
                                steps - before <= 2 || number == MAX_ROUNDS
                                        ? CompletableFuture.completedFuture(null)
                                        : round(number + 1));
    }

    /*
     * Returns whether a message can be transferred while the queue still serves. A BROADCAST or
     * QUORUM message stores in its header which consumers must get it, and that can still change.
     * So it is transferred only after the queue has closed, unless it is a dead letter.
     */
    private static boolean isStable(QueueContents.Message one) {
        return !one.head().terms().isDirected() || !one.copies().dead().isEmpty();
    }

    /** Copies the rest of the closed queue. Then the receiver has stored all of it. */
    CompletableFuture<Void> finish(QueueContents contents, List<byte[]> cursors) {
        if (isStream != queue.definition().settings().isStream()) {
            throw changed();
        }
        Map<Long, QueueContents.Message> present = new LinkedHashMap<>();
        contents.messages().forEach(one -> present.put(one.ref(), one));
        List<RelocationStep.Update> updates = new ArrayList<>();
        int index = 0;
        for (QueueContents.Message before : transferred.values()) {
            QueueContents.Message now = present.remove(before.ref());
            if (now == null) {
                updates.add(new RelocationStep.Update(index, 0, StoredCopies.FRESH));
            } else if ((now.head().groups() & ~before.head().groups()) != 0) {
                throw changed();
            } else if (now.head().groups() != before.head().groups()
                    || !now.copies().equals(before.copies())) {
                updates.add(new RelocationStep.Update(index, now.head().groups(), now.copies()));
            }
            index++;
        }
        return inParts(updates, part -> send(0, part, batch(List.of(), List.of(), false)))
                .thenCompose(done -> transferMessages(List.copyOf(present.values()), true))
                .thenCompose(done -> transferLog())
                .thenCompose(
                        done ->
                                inParts(
                                        contents.marks(),
                                        part -> send(0, List.of(), batch(List.of(), part, false))))
                .thenCompose(
                        done ->
                                send(
                                        isStream ? log().first() : 0,
                                        List.of(),
                                        new TransferBatch(
                                                definition(),
                                                true,
                                                false,
                                                true,
                                                List.of(),
                                                List.of(),
                                                false,
                                                Optional.of(
                                                        new TransferBatch.TransferredLog(
                                                                attempt, nextOffset, cursors)))));
    }

    private static MpregException changed() {
        return MpregException.of(
                ErrorCode.UNAVAILABLE, "it has changed its kind or its groups during the copy");
    }

    private CompletableFuture<Void> transferMessages(
            List<QueueContents.Message> messages, boolean closed) {
        Iterator<QueueContents.Message> rest = messages.iterator();
        return repeat(
                rest::hasNext,
                () -> {
                    List<TransferBatch.Moved> part = new ArrayList<>();
                    long bytes = 0;
                    while (rest.hasNext()
                            && bytes < QueueMerge.BATCH_BYTES
                            && part.size() < QueueMerge.BATCH_ITEMS) {
                        QueueContents.Message one = rest.next();
                        read(one, closed).ifPresent(part::add);
                        bytes += one.size();
                    }
                    return send(0, List.of(), batch(part, List.of(), false));
                });
    }

    private Optional<TransferBatch.Moved> read(QueueContents.Message one, boolean closed) {
        MpregException earlier = unread.get(one.ref());
        if (earlier != null) {
            // An earlier read of this message failed, and it was skipped as probably acknowledged.
            // It is still here, and later messages have been sent ahead of it, so the attempt must
            // fail to keep the order.
            throw earlier;
        }
        try {
            StoredMessage message = new StoredMessage(one.head(), queue.read(one.ref()));
            transferred.put(one.ref(), one);
            return Optional.of(new TransferBatch.Moved(message, one.copies()));
        } catch (MpregException e) {
            if (closed) {
                throw e;
            }
            unread.put(one.ref(), e);
            return Optional.empty();
        }
    }

    /*
     * Transfers the log while it grows. The loop stops when a block reaches the end that the log
     * had just before that block was read.
     */
    private CompletableFuture<Void> transferLog() {
        long[] end = {isStream ? log().next() : 0};
        return repeat(
                () -> nextOffset < end[0],
                () -> {
                    end[0] = log().next();
                    return transferBlock();
                });
    }

    private CompletableFuture<Void> transferBlock() {
        long from = Math.max(nextOffset, log().first());
        List<Long> offsets = new ArrayList<>();
        List<TransferBatch.Moved> messages = new ArrayList<>();
        nextOffset =
                Math.max(
                        from,
                        log().read(
                                        from,
                                        QueueMerge.BATCH_ITEMS,
                                        QueueMerge.BATCH_BYTES,
                                        (offset, head, content) -> {
                                            offsets.add(offset);
                                            messages.add(
                                                    new TransferBatch.Moved(
                                                            new StoredMessage(head, content),
                                                            StoredCopies.FRESH));
                                        }));
        long begin = nextOffset - messages.size();
        if ((!offsets.isEmpty() && offsets.get(0) != begin)
                || (begin > from && begin > log().first())) {
            throw MpregException.of(
                    ErrorCode.STORAGE,
                    "messages from offset "
                            + from
                            + " on are damaged, and a copy can have no gap; it goes on when the retention or a purge has removed them");
        }
        return send(begin, List.of(), batch(messages, List.of(), true));
    }

    private StreamStore log() {
        return queue.stream("a copy").store();
    }

    private StoredQueue definition() {
        return queue.definition().identified(source.id());
    }

    private TransferBatch batch(
            List<TransferBatch.Moved> messages, List<StoredMark> marks, boolean retained) {
        return new TransferBatch(
                definition(), true, steps == 0, false, messages, marks, retained, Optional.empty());
    }

    private CompletableFuture<Void> send(
            long offset, List<RelocationStep.Update> updates, TransferBatch batch) {
        check.run();
        if (queue.pins().edits() != edits) {
            throw MpregException.of(ErrorCode.UNAVAILABLE, "a message was edited during the copy");
        }
        steps++;
        byte[] step =
                new RelocationStep(attempt, home, offset, updates, batch)
                        .toBytes(context.shared().millis());
        return carrier.ask(RelocationStep.QUESTION, step).thenRunAsync(() -> {}, context.workers());
    }

    private <T> CompletableFuture<Void> inParts(
            List<T> all, Function<List<T>, CompletableFuture<Void>> action) {
        int[] next = {0};
        return repeat(
                () -> next[0] < all.size(),
                () -> {
                    int from = next[0];
                    next[0] = Math.min(all.size(), from + QueueMerge.BATCH_ITEMS);
                    return action.apply(all.subList(from, next[0]));
                });
    }

    /*
     * Repeats an asynchronous step, and completes one future at the end. Chaining the steps would
     * keep a future for each batch of the queue on the heap.
     */
    private CompletableFuture<Void> repeat(
            BooleanSupplier more, Supplier<CompletableFuture<Void>> step) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        repeat(more, step, done);
        return done;
    }

    private void repeat(
            BooleanSupplier more,
            Supplier<CompletableFuture<Void>> step,
            CompletableFuture<Void> done) {
        if (!more.getAsBoolean()) {
            done.complete(null);
            return;
        }
        var unused =
                CompletableFuture.completedFuture(step)
                        .thenCompose(Supplier::get)
                        .whenCompleteAsync(
                                (sent, failure) -> {
                                    if (failure == null) {
                                        repeat(more, step, done);
                                    } else {
                                        done.completeExceptionally(failure);
                                    }
                                },
                                context.workers());
    }
}
