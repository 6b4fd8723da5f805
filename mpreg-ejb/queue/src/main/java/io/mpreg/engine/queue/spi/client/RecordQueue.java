package io.mpreg.engine.queue.spi.client;

import io.mpreg.api.Headers;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;

/**
 * A durable queue that a system of the node uses as a table of records. Nothing is delivered: each
 * message is read and removed by its reference, and takes no heap here.
 *
 * <p>An instance belongs to one period in which this node serves the queue. Afterwards every
 * operation fails with {@code MPREG-1503}, so a former leader writes nothing. Writes become durable
 * in the order of the calls.
 *
 * <p><b>Threads.</b> Thread-safe. The futures complete on a thread of the store, which must not be
 * held up. An append may wait for room in the journal, so it must not run on that thread.
 */
public interface RecordQueue {

    /**
     * A record. The ordinary messages that a released version has left in the queue are records
     * too.
     */
    record Item(Ulid id, Headers headers, Payload payload) {}

    /**
     * Returns the references of the records that were found, oldest first. A second call fails with
     * {@code MPREG-1503}, and a replicated queue then begins a new period.
     */
    long[] recovered();

    /**
     * The time in which records must have no effect, because their work may have been done since
     * they were stored.
     *
     * @param reason the cause and the remedy; empty while that is being checked
     */
    record Quarantine(Optional<String> reason, CompletionStage<?> end) {}

    /** Returns the quarantine of the work that was stored at a time, in milliseconds since 1970. */
    Optional<Quarantine> quarantine(long since);

    /**
     * Stores a record, and yields its reference, which is above 0, once it is durable. It never
     * throws: the future fails with {@code MPREG-1413} for a record above {@link #maxBytes}, and
     * with the store's refusal for a lack of disk or memory.
     */
    CompletableFuture<Long> append(Item item);

    /** Reads a record on the calling thread. */
    Item read(long ref);

    /**
     * Removes a record, even on a full disk, without blocking; a second removal has no effect. The
     * future completes once that is durable.
     */
    CompletableFuture<?> remove(long ref);

    /**
     * Works like {@link #remove} for a record that may as well outlast a loss of power. The removal
     * shares the force of a later write.
     */
    default void removeLazily(long ref) {
        var unused = remove(ref);
    }

    /** Returns the size of the largest payload that fits into a record beside 4 KiB of headers. */
    long maxBytes();

    /** Returns the queue's limit of bytes, which the user of the records has to enforce. */
    long capacity();

    /** Returns the configured limit of its journal, which it shares with other queues. */
    default long journalBytes() {
        return Long.MAX_VALUE;
    }

    /** Returns false while another node may have taken the queue over. */
    boolean isCurrent();

    /** Sets the source of the depth that operators see for the queue. */
    void reportDepth(LongSupplier depth);
}
