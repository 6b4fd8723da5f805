package io.mpreg.engine.queue.cluster.move;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.queue.Durability;
import io.mpreg.concurrent.Futures;
import io.mpreg.engine.queue.cluster.directory.OwnerContext;
import io.mpreg.engine.queue.host.HostedQueue;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.live.WriteResult;
import io.mpreg.engine.queue.spi.Failures;
import io.mpreg.engine.queue.spi.QueueStore;
import io.mpreg.engine.queue.spi.SendOrigin;
import io.mpreg.engine.queue.spi.StoredCopies;
import io.mpreg.engine.queue.spi.StoredHead;
import io.mpreg.engine.queue.spi.StoredMark;
import io.mpreg.engine.queue.spi.StoredMessage;
import io.mpreg.engine.queue.spi.StoredQueue;
import io.mpreg.engine.queue.spi.StreamStore;
import io.mpreg.engine.queue.state.QueueContents;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The receiving end of a relocation. It writes to the store of a closed queue, which is built only
 * after the last step.
 *
 * <p><b>Threads.</b> Used by one worker at a time.
 */
final class RelocationReceiver {

    /**
     * An origin of its own, so that the messages displace no send from the replicas' memory of
     * repeats.
     */
    private static final SendOrigin ORIGIN = new SendOrigin("/copies", false);

    /** The estimated heap for each message until the queue is built. */
    private static final long MESSAGE_BYTES = 192;

    private final OwnerContext context;
    private final HostedQueue hosted;
    private final LiveQueue queue;
    private final QueueStore store;
    private final Durability level;

    /** The stored messages in their order; null for one that is gone. */
    private final List<QueueContents.@Nullable Message> messages = new ArrayList<>();

    private final List<StoredMark> marks = new ArrayList<>();

    private boolean complete;
    private long booked;

    /** Closes a new, empty queue that is marked as staged. */
    RelocationReceiver(OwnerContext context, HostedQueue hosted) {
        this.context = context;
        this.hosted = hosted;
        this.queue = hosted.queue();
        this.store = queue.shared().store;
        this.level =
                queue.settings().durability() == Durability.MEMORY
                        ? Durability.MEMORY
                        : Durability.DISK;
        queue.freeze();
        queue.depose(queue.moving());
    }

    /** Books memory for either end of a relocation, or throws. */
    static void reserve(OwnerContext context, long bytes) {
        if (bytes > 0 && !context.shared().account.reserve(bytes)) {
            throw context.shared().memory.refusal("the index of the copy");
        }
    }

    /** Stores a step. After a failure the staged queue is of no use. */
    CompletableFuture<Void> store(RelocationStep step) {
        TransferBatch batch = step.batch();
        CompletableFuture<Void> stored;
        if (batch.last()) {
            stored =
                    trim(step.offset())
                            .thenComposeAsync(trimmed -> complete(batch), context.workers());
        } else if (batch.retained()) {
            stored = append(step.offset(), batch.messages());
        } else {
            batch.marks()
                    .forEach(
                            mark ->
                                    marks.add(
                                            new StoredMark(
                                                    queue.number(),
                                                    mark.key(),
                                                    mark.id(),
                                                    mark.until())));
            stored =
                    CompletableFuture.allOf(
                            Futures.forAll(step.updates(), this::update), put(batch.messages()));
        }
        store.drive();
        return stored;
    }

    private CompletableFuture<Void> put(List<TransferBatch.Moved> batch) {
        reserve(context, batch.size() * MESSAGE_BYTES);
        booked += batch.size() * MESSAGE_BYTES;
        List<WriteResult> refs =
                batch.stream()
                        .map(
                                one ->
                                        BatchImport.write(
                                                result -> store.put(here(one), level, result)))
                        .toList();
        return Futures.allOf(refs)
                .handleAsync(
                        (all, failure) -> {
                            List<CompletableFuture<?>> writes = new ArrayList<>(refs);
                            for (int i = 0; i < refs.size(); i++) {
                                TransferBatch.Moved one = batch.get(i);
                                if (!refs.get(i).isCompletedExceptionally()) {
                                    long ref = refs.get(i).join();
                                    messages.add(
                                            new QueueContents.Message(
                                                    ref,
                                                    here(one).head(),
                                                    one.message().content().size(),
                                                    one.copies()));
                                    writes.add(
                                            progress(ref, one.copies().finished(), one.copies()));
                                }
                            }
                            store.drive();
                            return Futures.forAll(writes, write -> write);
                        },
                        context.workers())
                .thenCompose(written -> written);
    }

    private StoredMessage here(TransferBatch.Moved one) {
        StoredHead head = one.message().head();
        return new StoredMessage(
                with(head, head.groups()), one.message().content(), Optional.empty(), ORIGIN);
    }

    private StoredHead with(StoredHead head, long groups) {
        return new StoredHead(
                queue.number(), head.id(), head.sentAt(), head.terms(), groups, head.addressees());
    }

    private CompletableFuture<?> update(RelocationStep.Update update) {
        QueueContents.Message before = Objects.requireNonNull(messages.get(update.index()));
        if (update.groups() == 0) {
            messages.set(update.index(), null);
            return finish(before.ref(), QueueStore.ALL);
        }
        messages.set(
                update.index(),
                new QueueContents.Message(
                        before.ref(),
                        with(before.head(), update.groups()),
                        before.size(),
                        update.copies()));
        // Clear the failure records that the sender no longer has. One of them may say that the
        // message is moving to another queue, which would keep it from being delivered here.
        StoredCopies now = update.copies();
        for (int group : before.copies().failed().keySet()) {
            if (!now.failed().containsKey(group)
                    && (update.groups() & ~now.deadGroups() & 1L << group) != 0) {
                now = now.failed(group, Failures.NONE);
            }
        }
        return progress(
                before.ref(), (before.head().groups() & ~update.groups()) | now.finished(), now);
    }

    private CompletableFuture<?> progress(long ref, long finished, StoredCopies copies) {
        List<CompletableFuture<?>> writes = new ArrayList<>();
        for (long rest = finished; rest != 0; rest &= rest - 1) {
            writes.add(finish(ref, Long.numberOfTrailingZeros(rest)));
        }
        writes.add(BatchImport.putProgress(store, level, ref, copies));
        return Futures.forAll(writes, write -> write);
    }

    private WriteResult finish(long ref, int group) {
        return BatchImport.write(result -> store.finish(ref, group, level, result));
    }

    /*
     * If a batch begins beyond the end of the log, the sender's retention has removed everything
     * before it. The log then restarts at that offset.
     */
    private CompletableFuture<Void> append(long offset, List<TransferBatch.Moved> batch) {
        StreamStore log = queue.stream("a copy").store();
        CompletableFuture<Long> begun =
                offset == log.next()
                        ? CompletableFuture.completedFuture(offset)
                        : BatchImport.write(result -> log.restartAt(offset, result));
        return begun.thenComposeAsync(
                any -> {
                    CompletableFuture<Void> all =
                            Futures.forAll(
                                    batch,
                                    one ->
                                            BatchImport.write(
                                                    result ->
                                                            log.append(
                                                                    here(one), List.of(), level,
                                                                    result, false)));
                    store.drive();
                    return all;
                },
                context.workers());
    }

    private CompletableFuture<Long> trim(long first) {
        return queue.stream()
                .<CompletableFuture<Long>>map(
                        stream -> BatchImport.write(result -> stream.store().trim(first, result)))
                .orElseGet(() -> CompletableFuture.completedFuture(first));
    }

    private CompletableFuture<Void> complete(TransferBatch last) {
        TransferBatch.TransferredLog end = last.copied().orElseThrow();
        if (queue.stream().map(stream -> stream.store().next()).orElse(0L) != end.next()) {
            throw MpregException.of(
                    ErrorCode.INTERNAL, "the copy does not end at offset " + end.next());
        }
        StoredQueue definition =
                last.definition()
                        .numbered(queue.number())
                        .withReplicas(queue.settings().replicas())
                        .withTransit(queue.definition().transit());
        if (!marks.isEmpty()) {
            store.putMarks(marks);
        }
        store.save(definition);
        QueueContents contents =
                new QueueContents(messages.stream().filter(Objects::nonNull).toList(), marks);
        CompletableFuture<Void> stored =
                new QueueClosing(context, hosted).reopen(definition, contents, end.cursors());
        complete = true;
        messages.clear();
        return stored;
    }

    /** Removes the staged queue, unless it is complete: then the registry decides. It blocks. */
    void discard() {
        context.shared().account.release(booked);
        if (complete) {
            return;
        }
        if (context.host().own().find(queue.name()) == queue) {
            messages.stream()
                    .filter(Objects::nonNull)
                    .forEach(
                            one ->
                                    store.finish(
                                            one.ref(),
                                            QueueStore.ALL,
                                            Durability.OS,
                                            QueueStore.Progress.IGNORED));
            context.host().remove(hosted);
        } else if (context.host().replication().hosted(queue.name()).containsValue(queue)) {
            context.host().remove(hosted);
        }
    }
}
