package io.mpreg.engine.queue.cluster.move;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.engine.queue.cluster.directory.OwnerContext;
import io.mpreg.engine.queue.host.HeldQueue;
import io.mpreg.engine.queue.spi.StoredQueue;
import io.mpreg.engine.queue.spi.StreamStore;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/**
 * The copy of a stream's log for a hand-over. It removes nothing here, so it may run while the
 * stream serves.
 *
 * <p><b>Threads.</b> Used by one worker at a time.
 */
final class LogCopy {
    private static final int BLOCK_BYTES = 1 << 20;

    private final OwnerContext context;
    private final HeldQueue source;
    private final MoveCarrier carrier;
    private final long number;
    private boolean begun;
    private long next;

    LogCopy(OwnerContext context, HeldQueue source, MoveCarrier carrier) {
        this.context = context;
        this.source = source;
        this.carrier = carrier;
        this.number = context.shared().random.nextLong();
    }

    /**
     * Copies blocks until one reaches the end that the log had when that block was read.
     *
     * @param wanted ends the copy with a failure when it becomes false
     */
    CompletableFuture<Void> catchUp(BooleanSupplier wanted) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        copyBlock(wanted, done);
        return done;
    }

    /** Returns the part of the first batch that turns the finished copy into the stream. */
    TransferBatch.Copied with(List<byte[]> cursors) {
        return new TransferBatch.Copied(number, next, cursors);
    }

    private void copyBlock(BooleanSupplier wanted, CompletableFuture<Void> done) {
        var unused =
                CompletableFuture.completedFuture(wanted)
                        .thenComposeAsync(this::send, context.workers())
                        .whenComplete(
                                (caughtUp, failure) -> {
                                    if (failure != null) {
                                        done.completeExceptionally(failure);
                                    } else if (caughtUp) {
                                        done.complete(null);
                                    } else {
                                        copyBlock(wanted, done);
                                    }
                                });
    }

    private CompletableFuture<Boolean> send(BooleanSupplier wanted) {
        if (!wanted.getAsBoolean()) {
            throw MpregException.of(ErrorCode.TIMED_OUT, "the time for the hand-over is over");
        }
        StoredQueue definition = source.queue().definition().identified(source.id());
        StreamStore log = source.queue().stream("a copy").store();
        long first = log.first();
        long end = log.next();
        StreamStore.Block block = log.exportBlock(next, BLOCK_BYTES);
        LogBlock request =
                new LogBlock(definition, number, !begun, log.bytes(), first, block.bytes());
        begun = true;
        next = block.next();
        return carrier.ask(StreamArrivals.COPY, request).thenApply(stored -> block.next() >= end);
    }
}
