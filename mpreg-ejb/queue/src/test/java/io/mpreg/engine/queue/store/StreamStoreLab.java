package io.mpreg.engine.queue.store;

import io.mpreg.api.Headers;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.Durability;
import io.mpreg.engine.journal.SimJournal;
import io.mpreg.engine.queue.spi.DedupeKey;
import io.mpreg.engine.queue.spi.DeliveryTerms;
import io.mpreg.engine.queue.spi.MessageContent;
import io.mpreg.engine.queue.spi.QueueEngineSettings;
import io.mpreg.engine.queue.spi.QueueStore;
import io.mpreg.engine.queue.spi.StoredCopies;
import io.mpreg.engine.queue.spi.StoredHead;
import io.mpreg.engine.queue.spi.StoredMark;
import io.mpreg.engine.queue.spi.StoredMessage;
import io.mpreg.engine.queue.spi.StoredNote;
import io.mpreg.engine.queue.spi.StoredQueue;
import io.mpreg.engine.queue.spi.StreamStore;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.VirtualTime;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** A {@link JournalStore} on a simulated disk. A message is known by its number. */
final class StreamStoreLab {
    final VirtualTime time = new VirtualTime();
    final ArrayDeque<Runnable> tasks = new ArrayDeque<>();
    final SimJournal journal = new SimJournal(new Platform(time, time, tasks::add, Thread::new));
    JournalStore store;
    Found found;

    /** Starts a store. The timers of the one before it run out unseen. */
    void start() {
        time.advance(CheckpointedLog.INTERVAL);
        tasks.clear();
        found = new Found();
        store = journal.store();
        store.recover(found);
    }

    static StoredQueue definition(int number) {
        return StoredQueue.fresh(
                        "s" + number,
                        QueueEngineSettings.defaults()
                                .queue()
                                .withRetention(Optional.empty(), OptionalLong.of(1)),
                        "")
                .numbered(number);
    }

    StreamStore create(int number) {
        StreamStore stream = stream(number);
        store.save(definition(number));
        return stream;
    }

    StreamStore stream(int number) {
        return store.stream(definition(number));
    }

    StoredMessage message(int queue, long number, int bytes) {
        return new StoredMessage(
                new StoredHead(queue, new Ulid(1, number), time.millis(), DeliveryTerms.PLAIN, 1),
                new MessageContent(Optional.empty(), Headers.NONE, payload(number, bytes)));
    }

    private static Payload payload(long number, int bytes) {
        return Payload.json("\"" + number + " " + "x".repeat(bytes) + "\"");
    }

    List<StoredMark> marks(int queue, long number) {
        long until = time.millis() + 3_600_000;
        return List.of(
                new StoredMark(
                        queue, new DedupeKey.Given("k" + number), new Ulid(1, number), until));
    }

    StreamStore.Append member(int queue, long number, int bytes) {
        return new StreamStore.Append(
                stream(queue), message(queue, number, bytes), marks(queue, number));
    }

    Outcome append(int queue, long number, int bytes, Durability level) {
        Outcome outcome = new Outcome();
        stream(queue)
                .append(message(queue, number, bytes), marks(queue, number), level, outcome, false);
        return outcome;
    }

    void runTasks() {
        while (!tasks.isEmpty()) {
            tasks.remove().run();
        }
    }

    /** Confirms all writes and completes a checkpoint. */
    void settle() {
        journal.work();
        time.advance(CheckpointedLog.INTERVAL);
        runTasks();
        journal.work();
    }

    /** Returns the numbers of the readable messages by offset. */
    Map<Long, Long> read(int queue) {
        StreamStore stream = stream(queue);
        TreeMap<Long, Long> all = new TreeMap<>();
        for (long at = 0; at < stream.next(); ) {
            at =
                    stream.read(
                            at,
                            100,
                            1 << 20,
                            (offset, head, content) -> {
                                if (!content.payload()
                                        .text()
                                        .startsWith("\"" + head.id().low() + " ")) {
                                    throw new AssertionError("a foreign payload at " + offset);
                                }
                                all.put(offset, head.id().low());
                            });
        }
        return all;
    }

    /** Returns the names of the folders below {@code streams}, sorted. */
    List<String> logs() {
        return journal.disk().files().stream()
                .filter(name -> name.matches("streams/[^/]+/"))
                .map(name -> name.split("/", -1)[1])
                .sorted()
                .toList();
    }

    /** The result of a write. */
    static final class Outcome extends CompletableFuture<Long> implements QueueStore.Progress {
        @Override
        public void reached(long ref, Durability level) {
            complete(ref);
        }

        @Override
        public void failed(MpregException reason) {
            completeExceptionally(reason);
        }
    }

    /** The data that a start has presented. */
    static final class Found implements QueueStore.Recovery {
        final Set<Integer> queues = new HashSet<>();
        final Map<List<Integer>, byte[]> cursors = new LinkedHashMap<>();
        final Set<Long> marked = new HashSet<>();
        final Set<Long> ordinary = new HashSet<>();
        final Set<Long> notes = new HashSet<>();

        @Override
        public void queue(StoredQueue queue) {
            queues.add(queue.number());
        }

        @Override
        public void cursor(int queue, int bit, byte[] state) {
            cursors.put(List.of(queue, bit), state);
        }

        @Override
        public void note(StoredNote note) {
            notes.add(note.content().getLong());
        }

        @Override
        public void mark(StoredMark mark) {
            marked.add(mark.id().low());
        }

        @Override
        public void message(long ref, StoredHead head, int size, StoredCopies states) {
            ordinary.add(head.id().low());
        }
    }
}
