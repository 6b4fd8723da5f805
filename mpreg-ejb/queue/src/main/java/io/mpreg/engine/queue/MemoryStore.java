package io.mpreg.engine.queue;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.queue.Durability;
import io.mpreg.engine.journal.recovery.Recovery;
import io.mpreg.engine.queue.spi.MessageContent;
import io.mpreg.engine.queue.spi.MessageEdit;
import io.mpreg.engine.queue.spi.QueueStore;
import io.mpreg.engine.queue.spi.StoredCopies;
import io.mpreg.engine.queue.spi.StoredMessage;
import io.mpreg.engine.queue.spi.StoredQueue;
import io.mpreg.engine.queue.spi.StreamStore;
import io.mpreg.engine.queue.store.EditedContents;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;

/** A store on the heap, which reports {@link Durability#MEMORY} for every write. */
public final class MemoryStore implements QueueStore {

    private final AtomicLong refs = new AtomicLong();
    private final Map<Long, StoredMessage> messages = new ConcurrentHashMap<>();
    private final EditedContents edits = new EditedContents();
    private final HeapStreams streams = new HeapStreams(Durability.MEMORY);

    @Override
    public void recover(Recovery recovery) {}

    @Override
    public void save(StoredQueue queue) {
        streams.configure(queue);
    }

    @Override
    public StreamStore stream(StoredQueue queue) {
        return streams.of(queue, (append, marks, drive) -> append.run());
    }

    @Override
    public void drop(int queue, long[] gone) {
        streams.drop(queue);
        for (long ref : gone) {
            messages.remove(ref);
            edits.forget(ref);
        }
    }

    @Override
    public void put(StoredMessage message, Durability level, Progress progress) {
        long ref = refs.incrementAndGet();
        messages.put(ref, message);
        progress.reached(ref, Durability.MEMORY);
    }

    @Override
    public MessageContent read(long ref) {
        return readWhole(ref).content();
    }

    @Override
    public StoredMessage readWhole(long ref) {
        StoredMessage message = messages.get(ref);
        if (message == null) {
            throw MpregException.of(
                    ErrorCode.STORAGE, "message " + ref + " is not in memory any more");
        }
        return new StoredMessage(
                message.head(),
                edits.apply(ref, message.content()),
                message.replaced(),
                message.origin());
    }

    @Override
    public void finish(long ref, int group, Durability level, Progress progress) {
        if (group == ALL) {
            messages.remove(ref);
            edits.forget(ref);
        }
        progress.reached(ref, Durability.MEMORY);
    }

    @Override
    public void change(
            long ref, UnaryOperator<StoredCopies> change, Durability level, Progress progress) {
        progress.reached(ref, Durability.MEMORY);
    }

    @Override
    public void edit(long ref, MessageEdit edit, Durability level, Progress progress) {
        edits.begin(ref, edit, Integer.MAX_VALUE, progress).reached(ref, Durability.MEMORY);
    }

    @Override
    public KeptMessages keep() {
        Map<Long, StoredMessage> kept = new ConcurrentHashMap<>(messages);
        EditedContents edited = edits.snapshot();
        return wanted ->
                Arrays.stream(wanted)
                        .mapToObj(
                                ref ->
                                        kept.containsKey(ref)
                                                ? edited.apply(ref, kept.get(ref).content())
                                                : read(ref))
                        .toList();
    }

    @Override
    public void drive() {}

    @Override
    public void close() {
        messages.clear();
        streams.close();
    }

    int size() {
        return messages.size();
    }
}
