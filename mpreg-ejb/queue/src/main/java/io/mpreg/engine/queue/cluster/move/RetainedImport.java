package io.mpreg.engine.queue.cluster.move;

import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregException;
import io.mpreg.api.Ulid;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.live.ReceiptBook;
import io.mpreg.engine.queue.live.WriteResult;
import io.mpreg.engine.queue.spi.ConsumerName;
import io.mpreg.engine.queue.spi.StoredHead;
import io.mpreg.engine.queue.spi.StoredMark;
import io.mpreg.engine.queue.spi.StoredMessage;
import io.mpreg.engine.queue.spi.StreamStore;
import io.mpreg.engine.queue.stream.LiveStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;

/**
 * Appends a batch of another part's retained messages to a stream of this node, with new offsets.
 * An append cannot be taken back, so a repeated batch is compared with the log and the receipts. A
 * group skips the messages that it had settled in the other part.
 *
 * <p><b>Threads.</b> Used by one worker at a time.
 */
final class RetainedImport {

    /** The messages of other senders that may lie between and behind those of a batch. */
    private static final int INTERLEAVED = 1_024;

    private static final int MAX_COMPARED_BYTES = 64 << 20;

    private final LiveQueue queue;
    private final LiveStream stream;
    private final StreamStore log;
    private final TransferBatch batch;
    private final Map<Integer, List<StoredMark>> receipts = new HashMap<>();
    private long begin;

    RetainedImport(LiveQueue queue, LiveStream stream, TransferBatch batch) {
        this.queue = queue;
        this.stream = stream;
        this.log = stream.store();
        this.batch = batch;
        this.begin = log.next();
    }

    /** Returns an offset that no message of the batch lies below, also after a failure. */
    long begin() {
        return begin;
    }

    /**
     * Appends the messages that the stream lacks. After a failure it may have some of them.
     *
     * @param earlier the {@link #begin} of the sender's last batch; negative if it is unknown
     */
    CompletableFuture<Void> run(long earlier, Executor workers) {
        int window = batch.messages().size() + INTERLEAVED;
        long from = earlier >= 0 ? earlier : Math.max(0, log.next() - window);
        Map<Integer, CompletableFuture<Long>> offsets = new TreeMap<>();
        if (batch.first()) {
            present(from, window)
                    .forEach(
                            (i, offset) ->
                                    offsets.put(i, CompletableFuture.completedFuture(offset)));
        }
        queue.run(state -> state.streamFeeds().beginImport());
        return CompletableFuture.completedFuture(offsets)
                .thenCompose(this::appendOthers)
                .handleAsync(
                        (stored, failure) ->
                                skipSettled(offsets)
                                        .thenCompose(
                                                skipped ->
                                                        failure == null
                                                                ? CompletableFuture
                                                                        .<Void>completedFuture(null)
                                                                : CompletableFuture
                                                                        .<Void>failedFuture(
                                                                                failure)),
                        workers)
                .thenCompose(Function.identity())
                .whenCompleteAsync((stored, failure) -> stream.watch(), workers);
    }

    private CompletableFuture<Void> appendOthers(Map<Integer, CompletableFuture<Long>> offsets) {
        for (int i = 0; i < batch.messages().size(); i++) {
            StoredMessage message = batch.messages().get(i).message();
            if (!offsets.containsKey(i) && !isDuplicate(message.head())) {
                ReceiptBook.Entry entry = ReceiptBook.findRetained(queue, message);
                if (entry.lacking() == 0 && batch.first()) {
                    continue;
                }
                List<StoredMark> receipt = entry.onto(message, queue).mark().stream().toList();
                receipts.put(i, receipt);
                WriteResult write = append(message, receipt);
                offsets.put(i, write);
                if (write.isCompletedExceptionally()) {
                    break;
                }
            }
        }
        queue.shared().store.drive();
        return CompletableFuture.allOf(offsets.values().toArray(CompletableFuture<?>[]::new));
    }

    /** Ends the import; the result completes when the cursors are stored. */
    private WriteResult skipSettled(Map<Integer, CompletableFuture<Long>> offsets) {
        Map<String, List<Long>> byGroup = new TreeMap<>();
        offsets.forEach(
                (i, offset) -> {
                    if (offset.isDone() && !offset.isCompletedExceptionally()) {
                        ReceiptBook.add(queue, receipts.getOrDefault(i, List.of()));
                        for (ConsumerName by : batch.messages().get(i).copies().acknowledged()) {
                            byGroup.computeIfAbsent(by.group(), any -> new ArrayList<>())
                                    .add(offset.join());
                        }
                    }
                });
        WriteResult stored = new WriteResult();
        queue.call(
                stored,
                state -> {
                    state.streamFeeds().endImport();
                    byGroup.forEach(state.streamGroups()::skip);
                    return true;
                });
        queue.shared().store.drive();
        return stored;
    }

    /**
     * Returns the offsets of the batch's messages that a stretch of the log has, by their indexes.
     */
    private Map<Integer, Long> present(long from, int count) {
        Map<Ulid, List<Integer>> byId = new HashMap<>();
        for (int i = 0; i < batch.messages().size(); i++) {
            Ulid id = batch.messages().get(i).message().head().id();
            byId.computeIfAbsent(id, key -> new ArrayList<>(1)).add(i);
        }
        Map<Integer, Long> present = new HashMap<>();
        log.read(
                from,
                count,
                MAX_COMPARED_BYTES,
                (offset, head, content) -> {
                    // A sender may have given two messages the same id, so compare the contents
                    // too.
                    for (int i : byId.getOrDefault(head.id(), List.of())) {
                        if (batch.messages().get(i).message().content().equals(content)
                                && present.putIfAbsent(i, offset) == null) {
                            begin = Math.min(begin, offset);
                            return;
                        }
                    }
                });
        return present;
    }

    private boolean isDuplicate(StoredHead head) {
        return head.terms().guarantee() == Guarantee.EXACTLY_ONCE
                && queue.call(
                        state ->
                                state.deduplication().hasHad(head.terms(), head.id(), state.now()));
    }

    private WriteResult append(StoredMessage from, List<StoredMark> receipt) {
        StoredHead head = from.head();
        StoredMessage message =
                new StoredMessage(
                        new StoredHead(queue.number(), head.id(), head.sentAt(), head.terms(), 0),
                        from.content());
        WriteResult result = new WriteResult();
        try {
            log.append(message, receipt, queue.settings().durability(), result, false);
        } catch (MpregException e) {
            result.failed(e);
        }
        return result;
    }
}
