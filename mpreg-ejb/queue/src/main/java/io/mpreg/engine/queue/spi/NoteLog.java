package io.mpreg.engine.queue.spi;

import io.mpreg.api.MpregException;
import io.mpreg.api.queue.Durability;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The durable records of one subject, as notes in the store of the node's queues. A record is
 * therefore never on the disk before a message that those queues have taken earlier. The user
 * bounds the log by replacing its records with a snapshot.
 *
 * <p>A note holds the kind {@link StoredNote#LOG}, the length of the subject in one byte, the
 * subject in UTF-8, and the record.
 *
 * <p><b>Threads.</b> Thread-safe. The futures complete on a thread of the store, which must not be
 * held up.
 */
public final class NoteLog {

    private final Function<Predicate<StoredNote>, List<StoredNote>> recovered;
    private final QueueStore store;
    private final byte[] prefix;

    /** The references of the stored notes, oldest first. Guarded by this. */
    private final List<Long> refs = new ArrayList<>();

    /** Creates a log, with a function that takes its notes from those that the start has found. */
    public NoteLog(
            Function<Predicate<StoredNote>, List<StoredNote>> recovered,
            QueueStore store,
            String subject) {
        this.recovered = recovered;
        this.store = store;
        byte[] name = subject.getBytes(StandardCharsets.UTF_8);
        prefix =
                ByteBuffer.allocate(2 + name.length)
                        .put(StoredNote.LOG)
                        .put((byte) name.length)
                        .put(name)
                        .array();
    }

    /**
     * Returns the records that the start has found, oldest first. Call it before the first write.
     */
    public synchronized List<byte[]> recover() {
        List<byte[]> records = new ArrayList<>();
        for (StoredNote note : recovered.apply(found -> found.startsWith(prefix))) {
            byte[] record = new byte[note.content().remaining() - prefix.length];
            note.content().get(note.content().position() + prefix.length, record);
            records.add(record);
            refs.add(note.ref());
        }
        return records;
    }

    /** Appends a record; it is on stable storage when the future completes. */
    public CompletableFuture<?> append(byte[] record) {
        return write(record, false);
    }

    /**
     * Appends a record, and then removes all earlier ones. After a crash, some of them may remain.
     */
    public CompletableFuture<?> replaceWith(byte[] snapshot) {
        return write(snapshot, true);
    }

    /** Returns the number of stored records. */
    public synchronized int size() {
        return refs.size();
    }

    private CompletableFuture<?> write(byte[] record, boolean replaces) {
        CompletableFuture<Void> stored = new CompletableFuture<>();
        try {
            store.putNote(
                    ByteBuffer.allocate(prefix.length + record.length)
                            .put(prefix)
                            .put(record)
                            .array(),
                    new QueueStore.Progress() {
                        @Override
                        public void reached(long ref, Durability level) {
                            store.removeNotes(add(ref, replaces), Durability.MEMORY);
                            stored.complete(null);
                        }

                        @Override
                        public void failed(MpregException reason) {
                            stored.completeExceptionally(reason);
                        }
                    });
        } catch (MpregException e) {
            stored.completeExceptionally(e);
        }
        return stored;
    }

    /*
     * Registers the store reference of a record of this log. If that record is a snapshot
     * ('replaces'), returns the references of all earlier ones, which the caller then removes from
     * the store.
     */
    private synchronized List<Long> add(long ref, boolean replaces) {
        List<Long> replaced = replaces ? List.copyOf(refs) : List.of();
        if (replaces) {
            refs.clear();
        }
        refs.add(ref);
        return replaced;
    }
}
