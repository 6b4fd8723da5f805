package io.mpreg.engine.pubsub.publish;

import io.mpreg.engine.pubsub.backlog.Backlog;
import io.mpreg.engine.pubsub.deliver.ExchangeContext;
import io.mpreg.engine.pubsub.deliver.Subscriber;
import io.mpreg.engine.pubsub.spi.MessageWeight;
import io.mpreg.engine.route.UnifiedMessage;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Frees memory when pending messages exceed the node's budget. The backlog shrinks first, then the
 * largest buffers. Subscribers drop messages by their policy.
 *
 * <p>This happens before a dispatch, so a subscriber loses pending messages rather than the
 * arriving one, and small buffers do not suffer for large ones.
 *
 * <p><b>Threads.</b> Guarded by the sequencer lock.
 */
public final class MemoryPressure {

    /** Size below which a buffer is never reduced. */
    private static final long MIN_BYTES = 16 << 10;

    /** A shortage frees an extra share: the budget divided by this. */
    private static final int FREE_DIVISOR = 50;

    private final ExchangeContext shared;
    private final Backlog backlog;
    private final Supplier<Stream<Subscriber>> subscribers;

    public MemoryPressure(
            ExchangeContext shared, Backlog backlog, Supplier<Stream<Subscriber>> subscribers) {
        this.shared = shared;
        this.backlog = backlog;
        this.subscribers = subscribers;
    }

    /** Checks the budget before a dispatch, once per booking step. */
    public void before(UnifiedMessage message) {
        if (shared.bufferMemory.isDue(message)) {
            makeRoom();
        }
    }

    /** Makes room for a message that must not be dropped, or refuses it. */
    void admit(UnifiedMessage message) {
        if (!shared.bufferMemory.admits(message)) {
            makeRoom();
            backlog.free(MessageWeight.of(message));
            if (!shared.bufferMemory.admits(message)) {
                shed(MessageWeight.of(message));
                shared.bufferMemory.settle();
            }
            if (!shared.bufferMemory.admits(message)) {
                throw shared.bufferMemory.refusal();
            }
        }
    }

    private void makeRoom() {
        long lacking = shared.bufferMemory.settle();
        if (lacking == 0) {
            return;
        }
        backlog.free(lacking);
        lacking = shared.bufferMemory.settle();
        if (lacking > 0) {
            shed(lacking);
            shared.bufferMemory.settleAnyway();
        }
    }

    private void shed(long lacking) {
        long aim =
                shared.bufferMemory.bytes() - lacking - shared.bufferMemory.limit() / FREE_DIVISOR;
        List<Subscriber> all = subscribers.get().filter(one -> one.bytes() > MIN_BYTES).toList();
        long max = all.stream().mapToLong(Subscriber::bytes).max().orElse(0);
        while (shared.bufferMemory.bytes() > aim && max > MIN_BYTES) {
            max = Math.max(MIN_BYTES, max / 2);
            for (Subscriber one : all) {
                one.shed(max);
            }
        }
    }
}
