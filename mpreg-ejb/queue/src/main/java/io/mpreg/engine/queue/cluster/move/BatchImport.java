package io.mpreg.engine.queue.cluster.move;

import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregException;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.Durability;
import io.mpreg.concurrent.Futures;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.live.QueueRecovery;
import io.mpreg.engine.queue.live.ReceiptBook;
import io.mpreg.engine.queue.live.RecordTable;
import io.mpreg.engine.queue.live.WriteResult;
import io.mpreg.engine.queue.spi.DeadLetterCause;
import io.mpreg.engine.queue.spi.DedupeKey;
import io.mpreg.engine.queue.spi.Failures;
import io.mpreg.engine.queue.spi.QueueStore;
import io.mpreg.engine.queue.spi.StoredCopies;
import io.mpreg.engine.queue.spi.StoredHead;
import io.mpreg.engine.queue.spi.StoredMark;
import io.mpreg.engine.queue.spi.StoredMessage;
import io.mpreg.engine.queue.spi.StoredQueue;
import io.mpreg.engine.queue.state.QueueContents;
import io.mpreg.engine.queue.state.QueueState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongToIntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Stores one batch in a queue of this node, even beyond its limits. Consumer groups are matched by
 * name. In a merge, the groups that only this queue has get every waiting message.
 *
 * <p><b>Threads.</b> Used by one worker at a time.
 */
final class BatchImport {
    private final LiveQueue queue;
    private final QueueStore store;
    private final Durability level;
    private final TransferBatch batch;

    /** The groups here that stand for each group of the sender, one bit each. */
    private final Map<Integer, Long> groups = new HashMap<>();

    /** The groups here that the sender lacks; none in a hand-over. */
    private long others;

    /** The priority that a message gains, by its send time. */
    private LongToIntFunction ahead = sentAt -> 0;

    /** The messages of the batch that are in the queue already; null until it is needed. */
    private @Nullable Map<Ulid, Long> waitingHere;

    private final List<Part> parts = new ArrayList<>();

    /** The receipts that no stored message carries. */
    private final List<StoredMark> looseReceipts = new ArrayList<>();

    /** A message as it is stored here: all waiting copies, or one dead letter. */
    private record Part(
            StoredMessage message,
            StoredCopies copies,
            CompletableFuture<Long> ref,
            Optional<StoredMark> receipt) {}

    BatchImport(LiveQueue queue, TransferBatch batch) {
        this.queue = queue;
        this.store = queue.shared().store;
        this.level = queue.settings().durability();
        this.batch = batch;
    }

    /**
     * Stores the batch and makes it deliverable. After a failure, only the messages that were
     * stored with a receipt stay.
     *
     * @param known the messages that an earlier attempt has stored
     */
    CompletableFuture<Void> run(Set<Ulid> known, Executor workers) {
        if (batch.handOver() && batch.first()) {
            queue.shared().tookOver(queue);
        }
        matchGroups();
        if (isMergeOfSubscription()) {
            ahead = queue.call(state -> state.subscription().priorityByAge());
        }
        Map<Ulid, List<QueueContents.Message>> present = present();
        List<StoredMark> marks =
                batch.marks().stream()
                        .filter(mark -> !mark.isReceipt())
                        .map(
                                mark ->
                                        new StoredMark(
                                                queue.number(),
                                                mark.key(),
                                                mark.id(),
                                                mark.until()))
                        .toList();
        if (!marks.isEmpty()) {
            store.putMarks(marks);
        }
        batch.messages().stream()
                .filter(one -> !known.contains(one.message().head().id()))
                .forEach(one -> split(one, twins(one.message(), present)));
        store.drive();
        return Futures.forAll(
                        parts,
                        part ->
                                part.ref.thenComposeAsync(
                                        ref -> putProgress(store, level, ref, part.copies),
                                        part.copies.equals(StoredCopies.FRESH)
                                                ? Runnable::run
                                                : workers))
                .whenCompleteAsync(
                        (stored, failure) -> {
                            if (failure == null) {
                                inheritReceipts();
                                accept(marks);
                            } else {
                                acceptPartly();
                            }
                        },
                        workers);
    }

    private boolean isMergeOfSubscription() {
        return !batch.handOver() && queue.definition().subscription().isPresent();
    }

    private void matchGroups() {
        for (StoredQueue.StoredGroup group : batch.definition().groups()) {
            groups.put(group.bit(), group.name().map(this::join).orElseGet(queue::receivers));
        }
        others =
                batch.handOver()
                        ? 0
                        : groups.values().stream()
                                .reduce(queue.receivers(), (rest, bits) -> rest & ~bits);
    }

    private long join(String group) {
        if (!queue.definition().groupNames().contains(group)) {
            queue.join(group);
        }
        return queue.call(state -> state.groups().join(group).mask());
    }

    /*
     * Finds the messages of the batch that this queue has already. If the receiver of an earlier
     * move crashed between storing and confirming a batch, both nodes have those messages. They lie
     * at one end of the queue. So only the first batch is searched, and also the last one if two
     * queues are being merged.
     */
    private Map<Ulid, List<QueueContents.Message>> present() {
        boolean atAnEnd = batch.first() || (batch.last() && !batch.handOver());
        // A durable subscription may have had a queue on each side of a network partition, and both
        // may have collected the same publications. Duplicates can then be anywhere, so every batch
        // is searched when the two queues are merged. The same holds for two replicas that have
        // diverged, which share their whole earlier backlog.
        if (!(atAnEnd
                || isMergeOfSubscription()
                || (!batch.handOver() && queue.settings().replicas() > 1))) {
            return Map.of();
        }
        Set<Ulid> ids = batch.ids();
        return queue
                .call(
                        state ->
                                QueueContents.list(
                                        state, queue.number(), copy -> ids.contains(copy.id())))
                .stream()
                .collect(Collectors.groupingBy(listed -> listed.head().id()));
    }

    /** Returns the stored messages that are the same one. A sender may give two messages one id. */
    private List<QueueContents.Message> twins(
            StoredMessage message, Map<Ulid, List<QueueContents.Message>> present) {
        List<QueueContents.Message> alike = present.get(message.head().id());
        return alike == null
                ? List.of()
                : alike.stream().filter(listed -> isSame(listed, message)).toList();
    }

    private boolean isSame(QueueContents.Message listed, StoredMessage message) {
        try {
            return listed.head().terms().isDirected() == message.head().terms().isDirected()
                    && queue.read(listed.ref()).equals(message.content());
        } catch (MpregException e) {
            // The stored message has just been consumed and cannot be compared. Treat it as
            // different: a duplicate is better than a loss.
            return false;
        }
    }

    private long here(int group) {
        return groups.getOrDefault(group, queue.receivers());
    }

    private void split(TransferBatch.Moved one, List<QueueContents.Message> twins) {
        StoredHead head = one.message().head();
        if (head.terms().isDirected()) {
            boolean present =
                    twins.stream()
                            .anyMatch(
                                    twin ->
                                            twin.head().addressees().equals(head.addressees())
                                                    && twin.copies()
                                                            .dead()
                                                            .equals(one.copies().dead()));
            take(
                    one.message(),
                    ReceiptBook.EVERY_GROUP,
                    present ? 0 : queue.receivers(),
                    one.copies());
            return;
        }
        long waiting = 0;
        StoredCopies failures = StoredCopies.FRESH;
        for (long rest = head.groups(); rest != 0; rest &= rest - 1) {
            int group = Long.numberOfTrailingZeros(rest);
            int bit = Long.numberOfTrailingZeros(here(group));
            DeadLetterCause cause = one.copies().dead().get(group);
            Failures failed = one.copies().failed().get(group);
            if (cause == null) {
                waiting |= here(group);
                failures = failed == null ? failures : failures.failed(bit, failed);
            } else {
                boolean present =
                        twins.stream()
                                .anyMatch(twin -> cause.equals(twin.copies().dead().get(bit)));
                take(
                        one.message(),
                        1L << bit,
                        present ? 0 : 1L << bit,
                        StoredCopies.FRESH.dead(bit, cause));
            }
        }
        long lacking = waiting == 0 ? 0 : waiting | others;
        for (QueueContents.Message twin : twins) {
            lacking &= ~twin.head().groups();
        }
        if (lacking != 0 && isMergeOfSubscription()) {
            lacking = ReceiptBook.findRelayed(queue, one.message(), lacking).lacking();
        }
        if (waiting != 0) {
            take(
                    one.message(),
                    waiting | others,
                    lacking == 0 || isDuplicate(head) ? 0 : lacking,
                    failures);
        }
    }

    /**
     * Stores a message for those of its groups that have not had it.
     *
     * @param lacking the groups for which the queue does not hold it now
     */
    private void take(StoredMessage message, long groups, long lacking, StoredCopies copies) {
        if (!parts.isEmpty() && parts.get(parts.size() - 1).ref.isCompletedExceptionally()) {
            // No message may overtake a refused one.
            return;
        }
        DeadLetterCause cause = copies.dead().values().stream().findAny().orElse(null);
        ReceiptBook.Entry entry =
                batch.handOver()
                        ? new ReceiptBook.Entry(groups, Optional.empty())
                        : ReceiptBook.find(queue, message, groups, cause);
        if ((lacking & entry.lacking()) == 0) {
            entry.receipt().ifPresent(looseReceipts::add);
        } else {
            put(message, lacking & entry.lacking(), copies, entry);
        }
    }

    /* The sender's receipts follow its last message, so they are true of this queue too. */
    private void inheritReceipts() {
        for (StoredMark mark : batch.marks()) {
            if (mark.key() instanceof DedupeKey.Receipt receipt && ReceiptBook.isKeptBy(queue)) {
                long had = allHere(receipt.groups());
                queue.call(
                                state ->
                                        state.deduplication()
                                                .receipts()
                                                .inherit(queue.number(), mark, had))
                        .ifPresent(looseReceipts::add);
            }
        }
    }

    private long allHere(long theirs) {
        return theirs == ReceiptBook.EVERY_GROUP
                ? theirs
                : groups.entrySet().stream()
                        .filter(group -> (theirs & 1L << group.getKey()) != 0)
                        .mapToLong(Map.Entry::getValue)
                        .reduce(0, (a, b) -> a | b);
    }

    /*
     * When two queues are merged, an arriving EXACTLY_ONCE message is dropped if this queue's
     * deduplication remembers it. It is kept, however, if this queue has several consumer groups
     * and the message still waits here, because the arriving copy may be for other groups.
     */
    private boolean isDuplicate(StoredHead head) {
        return !batch.handOver()
                && head.terms().guarantee() == Guarantee.EXACTLY_ONCE
                && queue.call(
                        state ->
                                state.deduplication().hasHad(head.terms(), head.id(), state.now())
                                        && (Long.bitCount(queue.receivers()) == 1
                                                || !waitingHere(state).containsKey(head.id())));
    }

    private Map<Ulid, Long> waitingHere(QueueState state) {
        Map<Ulid, Long> known = waitingHere;
        if (known == null) {
            known = QueueContents.refs(state, batch.ids());
            waitingHere = known;
        }
        return known;
    }

    private void put(
            StoredMessage from, long receivers, StoredCopies copies, ReceiptBook.Entry entry) {
        StoredHead head = from.head();
        StoredMessage message =
                new StoredMessage(
                        new StoredHead(
                                queue.number(),
                                head.id(),
                                head.sentAt(),
                                head.terms().raised(ahead.applyAsInt(head.sentAt())),
                                receivers,
                                head.addressees()),
                        from.content());
        StoredMessage marked = entry.onto(message, queue);
        parts.add(
                new Part(
                        marked,
                        copies,
                        write(result -> store.put(marked, level, result)),
                        entry.receipt()));
    }

    /** Stores the failures, dead letters and acknowledgements of a message. */
    static CompletableFuture<Void> putProgress(
            QueueStore store, Durability level, long ref, StoredCopies copies) {
        List<UnaryOperator<StoredCopies>> changes = new ArrayList<>();
        copies.failed().forEach((group, failed) -> changes.add(to -> to.failed(group, failed)));
        copies.failedAt().forEach((name, failed) -> changes.add(to -> to.failed(name, failed)));
        copies.dead().forEach((group, cause) -> changes.add(to -> to.dead(group, cause)));
        copies.acknowledged().forEach(name -> changes.add(to -> to.acknowledged(name)));
        return Futures.forAll(
                changes, one -> write(result -> store.change(ref, one, level, result)));
    }

    static WriteResult write(Consumer<WriteResult> write) {
        WriteResult result = new WriteResult();
        try {
            write.accept(result);
        } catch (MpregException e) {
            result.failed(e);
        }
        return result;
    }

    /* A stored receipt cannot be taken back, so its message has to stay. */
    private void acceptPartly() {
        parts.removeIf(part -> part.ref.isCompletedExceptionally());
        parts.stream()
                .filter(part -> part.receipt.isEmpty())
                .forEach(part -> discard(part.ref.join()));
        parts.removeIf(part -> part.receipt.isEmpty());
        if (!queue.isClosed()) {
            accept(List.of());
        }
    }

    private void keepReceipts() {
        List<StoredMark> carried = new ArrayList<>();
        for (Part part : parts) {
            part.receipt.ifPresent(
                    (part.message.mark().isPresent() ? carried : looseReceipts)::add);
        }
        queue.writer().remember(carried);
        queue.writer().putMarks(looseReceipts);
        ReceiptBook.add(queue, carried);
        ReceiptBook.add(queue, looseReceipts);
    }

    private void accept(List<StoredMark> marks) {
        keepReceipts();
        QueueRecovery recovery = QueueRecovery.into(queue);
        marks.forEach(recovery::mark);
        parts.forEach(
                part ->
                        recovery.message(
                                part.ref.join(),
                                part.message.head(),
                                part.message.content().size(),
                                part.copies));
        if (batch.last()) {
            queue.records().ifPresent(RecordTable::renew);
        }
    }

    private void discard(long ref) {
        store.finish(ref, QueueStore.ALL, level, QueueStore.Progress.IGNORED);
    }
}
