package io.mpreg.engine.queue.live;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.queue.Durability;
import io.mpreg.engine.queue.spi.DeliveryTerms;
import io.mpreg.engine.queue.spi.MessageContent;
import io.mpreg.engine.queue.spi.QueueStore;
import io.mpreg.engine.queue.spi.SendOrigin;
import io.mpreg.engine.queue.spi.StoredHead;
import io.mpreg.engine.queue.spi.StoredMessage;
import io.mpreg.engine.queue.spi.client.RecordQueue;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * One period of a {@link RecordTable}, which passes each operation to the store.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class RecordPeriod implements RecordQueue {

    /** The room for a record's headers, and for the head of its message. */
    private static final int HEADER_BYTES = (4 + 1) << 10;

    /**
     * No node has this id. Records are never repeated, and under the leader's id they would push
     * its real sends out of the window in which replicas recognise a repeat.
     */
    private static final SendOrigin ORIGIN = new SendOrigin("/records", false);

    private final RecordTable table;
    private final RecordHost host;
    private final QueueStore store;
    private final Durability level;
    private final AtomicReference<long @Nullable []> found;
    private volatile LongSupplier depth = () -> 0;

    RecordPeriod(RecordTable table, long[] found) {
        this.table = table;
        this.host = table.host;
        this.store = table.store;
        this.level = host.settings().durability();
        this.found = new AtomicReference<>(found);
    }

    @Override
    public long[] recovered() {
        checkLasts();
        long[] refs = found.getAndSet(null);
        if (refs == null) {
            // A RecordPeriod returns the recovered records only once, so this second call fails.
            // For a replicated queue, renew() makes the table start a new RecordPeriod, which lists
            // them again. An unreplicated queue has not kept their references, so renew() does
            // nothing there.
            table.renew();
            throw over();
        }
        return refs;
    }

    @Override
    public CompletableFuture<Long> append(Item item) {
        if (item.payload().size() > maxBytes()) {
            return CompletableFuture.failedFuture(tooLarge(item.payload().size()));
        }
        return write(0, result -> store.putInOrder(message(item), level, result));
    }

    private StoredMessage message(Item item) {
        return new StoredMessage(
                new StoredHead(
                        host.number(),
                        item.id(),
                        table.clock.millis(),
                        DeliveryTerms.PLAIN,
                        host.receivers()),
                new MessageContent(Optional.empty(), item.headers(), item.payload()),
                Optional.empty(),
                ORIGIN);
    }

    @Override
    public Item read(long ref) {
        checkLasts();
        StoredMessage message = store.readWhole(ref);
        return new Item(
                message.head().id(), message.content().headers(), message.content().payload());
    }

    @Override
    public CompletableFuture<?> remove(long ref) {
        if (ref <= 0) {
            throw new IllegalArgumentException("a reference is above 0, was " + ref);
        }
        return write(ref, result -> store.finishInOrder(ref, level, result));
    }

    @Override
    public void removeLazily(long ref) {
        Durability unforced = level == Durability.DISK ? Durability.OS : level;
        var unused = write(ref, result -> store.finishInOrder(ref, unforced, result));
    }

    private CompletableFuture<Long> write(long removed, Consumer<QueueStore.Progress> action) {
        if (!table.beginWrite(this)) {
            return CompletableFuture.failedFuture(over());
        }
        Write write = new Write(removed);
        try {
            action.accept(write);
        } catch (MpregException e) {
            write.failed(e);
        }
        return write.result;
    }

    @Override
    public long maxBytes() {
        return Math.min(capacity(), store.maxMessageBytes() - HEADER_BYTES);
    }

    @Override
    public long journalBytes() {
        return table.journalBytes;
    }

    @Override
    public long capacity() {
        return table.capacity;
    }

    @Override
    public boolean isCurrent() {
        return table.lasts(this) && store.mayDeliver();
    }

    @Override
    public void reportDepth(LongSupplier source) {
        depth = source;
    }

    long depth() {
        return depth.getAsLong();
    }

    private void checkLasts() {
        if (!table.lasts(this)) {
            throw over();
        }
    }

    private MpregException over() {
        return MpregException.of(
                ErrorCode.UNAVAILABLE,
                "this node no longer serves queue '" + host.name() + "'; try again",
                Map.of("uncertain", false));
    }

    private MpregException tooLarge(int bytes) {
        return MpregException.of(
                ErrorCode.PAYLOAD_TOO_LARGE,
                "the record has "
                        + bytes
                        + " bytes, but queue '"
                        + host.name()
                        + "' takes "
                        + maxBytes()
                        + (maxBytes() == capacity()
                                ? " (mpreg.queue.max-bytes)"
                                : " (mpreg.journal.segment-size)"),
                Map.of("queue", host.name(), "limit", maxBytes()));
    }

    /** An unconfirmed append or removal. */
    private final class Write implements QueueStore.Progress {

        final CompletableFuture<Long> result = new CompletableFuture<>();

        /** The record to remove; 0 for an append. */
        private final long removed;

        Write(long removed) {
            this.removed = removed;
        }

        @Override
        public void reached(long ref, Durability reached) {
            table.endWrite(removed == 0 ? ref : 0, removed);
            result.complete(ref);
        }

        @Override
        public void failed(MpregException reason) {
            table.endWrite(0, 0);
            result.completeExceptionally(reason);
        }
    }

    @Override
    public Optional<Quarantine> quarantine(long since) {
        return table.quarantines.apply(since);
    }
}
