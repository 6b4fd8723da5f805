package io.mpreg.engine.queue.backup;

import io.mpreg.api.queue.SendReceipt;
import io.mpreg.concurrent.Futures;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.live.QueueSend;
import io.mpreg.engine.queue.spi.SendOrigin;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * The end of the way of restored messages that were in transit: it sends them to their queue, at
 * its owner, even beyond the queue's limits. It leaves out those that had arrived before the queue
 * was saved.
 *
 * <p><b>Threads.</b> Used by one thread at a time, while the queue is pinned.
 */
final class TransitWriter {

    /** The time by which the clock of a stream's node may have been behind that of the sender. */
    private static final Duration CLOCK_SKEW = Duration.ofMinutes(10);

    private final LiveQueue queue;
    private final PresentCopies present;

    TransitWriter(LiveQueue queue, TransitBlock first) {
        this.queue = queue;
        this.present =
                new PresentCopies(
                        queue,
                        queue.stream()
                                .map(
                                        stream ->
                                                stream.store()
                                                        .offsetAt(
                                                                first.since()
                                                                        - CLOCK_SKEW.toMillis()))
                                .orElse(PresentCopies.NO_RETAINED));
    }

    /** Sends the messages that the queue lacks, and returns how many were no duplicates. */
    CompletableFuture<Integer> write(TransitBlock block) {
        List<CompletableFuture<SendReceipt>> sent = new ArrayList<>();
        for (QueueSend send : block.sends()) {
            if (!present.matchInAnyGroup(send.id())) {
                sent.add(send.writeBeyondLimits(queue, SendOrigin.HERE));
            }
        }
        queue.shared().store.drive();
        return Futures.allOf(sent)
                .thenApply(
                        stored ->
                                (int) sent.stream().filter(one -> !one.join().duplicate()).count());
    }
}
