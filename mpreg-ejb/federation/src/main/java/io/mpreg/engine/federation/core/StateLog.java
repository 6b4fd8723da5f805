package io.mpreg.engine.federation.core;

import io.mpreg.api.queue.QueueClient;
import io.mpreg.engine.queue.spi.NoteLog;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Durable state as a log of changes, which a snapshot replaces from time to time. A reader must
 * tolerate records that a later snapshot includes.
 *
 * <p>An earlier release kept the records in a queue. They are read first, and their queue is
 * deleted once a snapshot is on the disk.
 *
 * <p><b>Threads.</b> Confined to the store loop, after {@link #replay}.
 */
public final class StateLog {

    private static final String EARLIER_QUEUE = "mpreg.federation.state.";
    private static final int RECORDS_PER_SNAPSHOT = 500;

    private final NoteLog notes;
    private final QueueClient queues;
    private final Executor loop;
    private final String subject;
    private final Supplier<byte[]> snapshot;
    private boolean hasEarlierQueue;
    private int records = RECORDS_PER_SNAPSHOT;

    /**
     * Creates a log.
     *
     * @param snapshot supplies one record that holds the whole state
     */
    public StateLog(FederationHost host, String subject, Supplier<byte[]> snapshot) {
        this(
                host.node.notes().apply(subject),
                host.ownQueues(host.storeLoop),
                host.storeLoop,
                subject,
                snapshot);
    }

    StateLog(
            NoteLog notes,
            QueueClient queues,
            Executor loop,
            String subject,
            Supplier<byte[]> snapshot) {
        this.notes = notes;
        this.queues = queues;
        this.loop = loop;
        this.subject = subject;
        this.snapshot = snapshot;
    }

    /** Reads the stored records, oldest first. Call it before the first append. */
    public void replay(Consumer<byte[]> reader) {
        hasEarlierQueue = replayEarlier(queues, subject, reader);
        notes.recover().forEach(reader);
        if (hasEarlierQueue) {
            loop.execute(this::replace);
        }
    }

    /**
     * Reads the records that an earlier release has stored; returns false if it had no such
     * subject.
     */
    public static boolean replayEarlier(
            QueueClient queues, String subject, Consumer<byte[]> reader) {
        boolean exists = queues.info(EARLIER_QUEUE + subject).isPresent();
        if (exists) {
            queues.browse(EARLIER_QUEUE + subject, Integer.MAX_VALUE)
                    .forEach(record -> reader.accept(record.payload().bytes()));
        }
        return exists;
    }

    /**
     * Stores a change that the snapshot includes already. The future completes on the store loop.
     */
    public CompletableFuture<?> append(byte[] change) {
        return ++records > RECORDS_PER_SNAPSHOT ? replace() : repairing(notes.append(change));
    }

    /** Stores a snapshot in the place of all records. */
    public CompletableFuture<?> replace() {
        records = 0;
        return repairing(notes.replaceWith(snapshot.get())).thenRun(this::deleteEarlierQueue);
    }

    /* After a failed write the log has a gap, so the next write is a snapshot. */
    private CompletableFuture<?> repairing(CompletableFuture<?> write) {
        return write.whenCompleteAsync(
                (stored, failure) -> {
                    if (failure != null) {
                        records = RECORDS_PER_SNAPSHOT;
                    }
                },
                loop);
    }

    private void deleteEarlierQueue() {
        if (hasEarlierQueue) {
            queues.delete(EARLIER_QUEUE + subject);
            hasEarlierQueue = false;
        }
    }
}
