package io.mpreg.engine.queue.cluster.send;

import io.mpreg.api.ErrorCode;
import io.mpreg.engine.cluster.spi.ErrorCodec;
import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.cluster.spi.Lane;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.queue.cluster.directory.FullQueues;
import io.mpreg.engine.queue.cluster.directory.OwnerContext;
import io.mpreg.engine.queue.cluster.directory.QueueDirectory;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.time.SerialLoop;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Carries batches to the owner of their queue, which may be this node, and their outcomes back.
 *
 * <p><b>Threads.</b> Thread-safe. The batches of each member are written in order, on a worker.
 */
final class SendCarrier {
    private static final Duration ANSWER = Duration.ofSeconds(25);
    private final OwnerContext context;
    private final QueueDirectory directory;
    final FullQueues full;
    private final Map<Member, SerialLoop> senders = new ConcurrentHashMap<>();
    private final Map<LiveQueue, Map<String, SendIntake>> intakes = new ConcurrentHashMap<>();

    SendCarrier(OwnerContext context, QueueDirectory directory, FullQueues full) {
        this.full = full;
        this.context = context;
        this.directory = directory;
        context.cluster().onRequest(FrameType.QUEUE_SENDS, this::received);
        context.cluster().onLost(senders::remove);
    }

    /** Sends a batch. The result has an outcome for each send, and never fails. */
    CompletableFuture<List<SendOutcome>> send(Member owner, SendBatch batch) {
        if (context.isSelf(owner)) {
            return batch.parked() ? writeAndReview(owner, batch) : write(owner, batch);
        }
        return context.cluster()
                .ask(
                        owner,
                        Lane.MESSAGES,
                        FrameType.QUEUE_SENDS,
                        batch.toBytes(context.shared().millis()),
                        ANSWER)
                .thenApply(
                        reply -> {
                            BinaryReader in = BinaryReader.record(reply);
                            return batch.items().stream()
                                    .map(item -> SendOutcome.read(in, item.send()))
                                    .toList();
                        })
                .exceptionally(
                        failure ->
                                batch.all(
                                        ErrorCodec.typed(failure).code() == ErrorCode.LIMIT_REACHED
                                                ? SendOutcome.NOT_TAKEN
                                                : SendOutcome.UNKNOWN));
    }

    /** Forgets the queues that are closed. */
    void tidy() {
        intakes.keySet().removeIf(LiveQueue::isClosed);
    }

    private CompletableFuture<byte[]> received(Member from, byte[] request) {
        long millis = context.shared().millis();
        int size = request.length;
        context.memory().add(size);
        // Continue on workers: the store's thread completes the write, and must not be the one that
        // writes the reply to a socket.
        return CompletableFuture.completedFuture(request)
                .thenComposeAsync(
                        bytes -> writeAndReview(from, SendBatch.of(bytes, millis)),
                        senders.computeIfAbsent(from, key -> context.workers().loop()))
                .whenComplete((outcomes, failure) -> context.memory().release(size))
                .thenApplyAsync(
                        outcomes ->
                                BinaryWriter.record(out -> outcomes.forEach(one -> one.write(out))),
                        context.workers());
    }

    /* A sender that waits for its receipt knows by then that its copy has filled the queue. */
    private CompletableFuture<List<SendOutcome>> writeAndReview(Member from, SendBatch batch) {
        CompletableFuture<List<SendOutcome>> written = write(from, batch);
        return batch.items().stream().anyMatch(SendBatch.Item::forced) && full.review(batch.queue())
                ? written.thenCombine(
                        context.cluster().catalog().propagated(), (outcomes, known) -> outcomes)
                : written;
    }

    private CompletableFuture<List<SendOutcome>> write(Member from, SendBatch batch) {
        LiveQueue queue = directory.pin(batch.queue());
        if (queue == null) {
            return CompletableFuture.completedFuture(batch.all(SendOutcome.NOT_TAKEN));
        }
        return queue.pins()
                .unpinAfter(
                        () ->
                                intakes.computeIfAbsent(queue, key -> new ConcurrentHashMap<>())
                                        .computeIfAbsent(
                                                from.node(), node -> new SendIntake(queue, node))
                                        .write(batch));
    }
}
