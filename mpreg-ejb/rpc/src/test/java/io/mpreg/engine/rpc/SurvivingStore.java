package io.mpreg.engine.rpc;

import io.mpreg.api.queue.Durability;
import io.mpreg.engine.queue.spi.MessageContent;
import io.mpreg.engine.queue.spi.QueueStore;
import io.mpreg.engine.queue.spi.StoredCopies;
import io.mpreg.engine.queue.spi.StoredMessage;
import io.mpreg.engine.queue.spi.StoredQueue;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** A queue store whose content survives a restart of its engine. */
public final class SurvivingStore implements QueueStore {

    private final Map<Integer, StoredQueue> queues = new LinkedHashMap<>();
    private final TreeMap<Long, StoredMessage> messages = new TreeMap<>();
    private final Map<Long, StoredCopies> failed = new HashMap<>();
    private long refs;
    private boolean dead;
    private int reads;

    /** Returns the store for the next start, and ignores further writes to this one. */
    public SurvivingStore crash() {
        dead = true;
        SurvivingStore next = new SurvivingStore();
        next.queues.putAll(queues);
        next.messages.putAll(messages);
        next.failed.putAll(failed);
        next.refs = refs;
        return next;
    }

    /** Returns the number of messages that were read since the start. */
    public int reads() {
        return reads;
    }

    public int messages() {
        return messages.size();
    }

    /**
     * Returns the action that appends today's messages again if they are gone, as an import does.
     */
    Runnable laterImport() {
        Map<Long, StoredMessage> today = new TreeMap<>(messages);
        return () ->
                today.forEach(
                        (ref, message) -> {
                            if (!messages.containsKey(ref)) {
                                messages.put(++refs, message);
                            }
                        });
    }

    long bytes() {
        return messages.values().stream().mapToLong(message -> message.content().size()).sum();
    }

    @Override
    public void recover(Recovery recovery) {
        queues.values().forEach(recovery::queue);
        messages.forEach(
                (ref, message) ->
                        recovery.message(
                                ref,
                                message.head(),
                                message.content().size(),
                                failed.getOrDefault(ref, StoredCopies.FRESH)));
    }

    @Override
    public void save(StoredQueue queue) {
        if (!dead) {
            queues.put(queue.number(), queue);
        }
    }

    @Override
    public void drop(int queue, long[] gone) {
        if (!dead) {
            queues.remove(queue);
        }
    }

    @Override
    public void put(StoredMessage message, Durability level, Progress progress) {
        if (!dead) {
            messages.put(++refs, message);
            progress.reached(refs, Durability.DISK);
        }
    }

    @Override
    public MessageContent read(long ref) {
        return readWhole(ref).content();
    }

    @Override
    public StoredMessage readWhole(long ref) {
        reads++;
        return messages.get(ref);
    }

    @Override
    public void finish(long ref, int group, Durability level, Progress progress) {
        if (!dead) {
            messages.remove(ref);
            progress.reached(ref, Durability.DISK);
        }
    }

    @Override
    public void change(
            long ref, UnaryOperator<StoredCopies> change, Durability level, Progress progress) {
        if (!dead) {
            StoredCopies added = change.apply(StoredCopies.FRESH);
            if (!added.failed().isEmpty()) {
                failed.put(ref, added);
            }
            progress.reached(ref, Durability.DISK);
        }
    }

    @Override
    public void drive() {}

    @Override
    public void close() {}
}
