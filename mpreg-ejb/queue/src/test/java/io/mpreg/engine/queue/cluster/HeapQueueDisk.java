package io.mpreg.engine.queue.cluster;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.queue.Durability;
import io.mpreg.engine.journal.recovery.Recovery;
import io.mpreg.engine.queue.HeapStreams;
import io.mpreg.engine.queue.spi.MessageContent;
import io.mpreg.engine.queue.spi.MessageEdit;
import io.mpreg.engine.queue.spi.QueueStore;
import io.mpreg.engine.queue.spi.QueueStore.Progress;
import io.mpreg.engine.queue.spi.StoredCopies;
import io.mpreg.engine.queue.spi.StoredMark;
import io.mpreg.engine.queue.spi.StoredMessage;
import io.mpreg.engine.queue.spi.StoredNote;
import io.mpreg.engine.queue.spi.StoredQueue;
import io.mpreg.engine.queue.spi.StreamStore;
import io.mpreg.engine.queue.store.RecordFormats;
import io.mpreg.engine.time.Timers;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;

/**
 * The disk of a simulated node. A write takes a millisecond, so a kill loses those that are not
 * confirmed.
 */
public final class HeapQueueDisk {
    private static final Duration FORCE = Duration.ofMillis(1);
    private final Map<Integer, byte[]> queues = new TreeMap<>();
    private final Map<Long, StoredMessage> messages = new TreeMap<>();
    private final Map<Long, StoredCopies> copies = new HashMap<>();
    private final List<StoredMark> marks = new ArrayList<>();
    private final Map<Long, byte[]> notes = new TreeMap<>();
    private HeapStreams streams = new HeapStreams(Durability.DISK);
    private long refs;

    /** The number of messages at which the disk refuses more. */
    public int capacity = Integer.MAX_VALUE;

    /** The number of further messages that the disk takes. */
    int refusesAfter = Integer.MAX_VALUE;

    /** Returns whether the disk has a receipt. */
    boolean hasReceipts() {
        return marks.stream().anyMatch(StoredMark::isReceipt);
    }

    public int size() {
        return messages.size();
    }

    /** Returns the folders of the streams' logs, staged ones included. */
    List<String> logs() {
        return streams.folders();
    }

    /** Returns the disk as the next start finds it, which the node's last steps do not reach. */
    public HeapQueueDisk copy() {
        HeapQueueDisk next = new HeapQueueDisk();
        next.queues.putAll(queues);
        next.messages.putAll(messages);
        next.copies.putAll(copies);
        next.marks.addAll(marks);
        next.streams = streams.copy();
        next.notes.putAll(notes);
        next.refs = refs;
        return next;
    }

    public QueueStore open(Timers timers) {
        return new Store(timers);
    }

    /** Opens a store whose writes take no time. */
    public QueueStore open() {
        return new Store(
                (delay, write) -> {
                    write.run();
                    return () -> false;
                });
    }

    private final class Store implements QueueStore {
        private final Timers timers;

        Store(Timers timers) {
            this.timers = timers;
        }

        @Override
        public void recover(Recovery recovery) {
            streams.close();
            queues.values().forEach(bytes -> recovery.queue(RecordFormats.queue(bytes)));
            streams.recover(recovery);
            notes.forEach((ref, note) -> recovery.note(new StoredNote(ref, ByteBuffer.wrap(note))));
            marks.forEach(recovery::mark);
            // As in the journal, a write that has outlasted its queue is void.
            messages.values().removeIf(message -> !queues.containsKey(message.head().queue()));
            messages.forEach(
                    (ref, message) ->
                            recovery.message(
                                    ref,
                                    message.head(),
                                    message.content().size(),
                                    copies.getOrDefault(ref, StoredCopies.FRESH)));
        }

        @Override
        public void putNote(byte[] note, Progress progress) {
            progress.reached(putUrgentNote(note), Durability.DISK);
        }

        @Override
        public long putUrgentNote(byte[] note) {
            notes.put(++refs, note);
            return refs;
        }

        @Override
        public long[] putNotesAhead(List<byte[]> more) {
            return more.stream().mapToLong(this::putUrgentNote).toArray();
        }

        @Override
        public long[] putAll(
                long batch, List<StoredMessage> sent, List<byte[]> more, Durability level) {
            return LongStream.concat(
                            LongStream.of(QueueStore.super.putAll(batch, sent, List.of(), level)),
                            LongStream.of(putNotesAhead(more)))
                    .toArray();
        }

        @Override
        public void removeNotes(List<Long> gone, Durability level) {
            gone.forEach(notes::remove);
        }

        @Override
        public void save(StoredQueue queue) {
            queues.put(queue.number(), RecordFormats.bytes(queue));
            streams.configure(queue);
        }

        @Override
        public StreamStore stream(StoredQueue queue) {
            return streams.of(queue, this::append);
        }

        @Override
        public void checkRoomForStream(long bytes) {
            streams.checkRoomForStream(bytes);
        }

        private void append(Runnable append, List<StoredMark> keys, boolean drive) {
            refuseIfFull();
            Runnable write =
                    () -> {
                        marks.addAll(keys);
                        append.run();
                    };
            if (drive) {
                write.run();
            } else {
                timers.schedule(FORCE, write);
            }
        }

        private void refuseIfFull() {
            if (size() >= capacity || refusesAfter-- <= 0) {
                throw MpregException.of(ErrorCode.STORAGE_FULL, "the disk is full");
            }
        }

        @Override
        public void drop(int queue, long[] gone) {
            queues.remove(queue);
            streams.drop(queue);
            messages.values().removeIf(message -> message.head().queue() == queue);
        }

        private void write(long ref, Progress progress, Runnable change) {
            timers.schedule(
                    FORCE,
                    () -> {
                        change.run();
                        progress.reached(ref, Durability.DISK);
                    });
        }

        private void change(long ref, Progress progress, StoredCopies more) {
            write(ref, progress, () -> copies.merge(ref, more, StoredCopies::and));
        }

        @Override
        public void put(StoredMessage message, Durability level, Progress progress) {
            refuseIfFull();
            long ref = ++refs;
            write(
                    ref,
                    progress,
                    () -> {
                        messages.put(ref, message);
                        message.mark().ifPresent(marks::add);
                    });
        }

        @Override
        public void putAndDrive(StoredMessage message, Durability level, Progress progress) {
            messages.put(++refs, message);
            progress.reached(refs, level);
        }

        @Override
        public void finish(long ref, List<StoredMark> keys, Durability level, Progress progress) {
            write(
                    ref,
                    progress,
                    () -> {
                        keys.stream()
                                .filter(StoredMark::isOfSeries)
                                .forEach(
                                        later ->
                                                marks.removeIf(
                                                        mark ->
                                                                mark.isOfSeries()
                                                                        && mark.slot()
                                                                                .equals(
                                                                                        later
                                                                                                .slot())
                                                                        && mark.id()
                                                                                        .compareTo(
                                                                                                later
                                                                                                        .id())
                                                                                < 0));
                        marks.addAll(keys);
                        messages.remove(ref);
                    });
        }

        @Override
        public void putMarks(List<StoredMark> more) {
            marks.addAll(more);
        }

        @Override
        public MessageContent read(long ref) {
            return readWhole(ref).content();
        }

        @Override
        public StoredMessage readWhole(long ref) {
            StoredMessage sent = messages.get(ref);
            if (sent == null) {
                throw MpregException.of(ErrorCode.STORAGE, "message " + ref + " is gone");
            }
            return copies.getOrDefault(ref, StoredCopies.FRESH)
                    .edit()
                    .map(edit -> new StoredMessage(sent.head(), edit.applyTo(sent.content())))
                    .orElse(sent);
        }

        @Override
        public void edit(long ref, MessageEdit edit, Durability level, Progress progress) {
            change(ref, progress, StoredCopies.FRESH.edited(edit));
        }

        @Override
        public void finish(long ref, int group, Durability level, Progress progress) {
            if (group == ALL) {
                write(ref, progress, () -> messages.remove(ref));
            } else {
                change(ref, progress, StoredCopies.FRESH.finished(group));
            }
        }

        @Override
        public void change(
                long ref, UnaryOperator<StoredCopies> change, Durability level, Progress progress) {
            change(ref, progress, change.apply(StoredCopies.FRESH));
        }

        @Override
        public void drive() {}

        @Override
        public void close() {
            streams.close();
        }
    }
}
