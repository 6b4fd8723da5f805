package io.mpreg.engine.queue.store;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.queue.Durability;
import io.mpreg.engine.journal.Journal;
import io.mpreg.engine.journal.spi.JournalRecord;
import io.mpreg.engine.journal.spi.ReplayListener;
import io.mpreg.engine.journal.spi.SyncLevel;
import io.mpreg.engine.queue.spi.DedupeKey;
import io.mpreg.engine.queue.spi.QueueStore;
import io.mpreg.engine.queue.spi.QueueStore.Progress;
import io.mpreg.engine.queue.spi.QueueStore.Recovery;
import io.mpreg.engine.queue.spi.StoredCopies;
import io.mpreg.engine.queue.spi.StoredHead;
import io.mpreg.engine.queue.spi.StoredMark;
import io.mpreg.engine.queue.spi.StoredNote;
import io.mpreg.engine.queue.spi.StoredQueue;
import io.mpreg.engine.queue.spi.UnsettledSends;
import java.lang.System.Logger;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Collects the journal's records and passes them to recovery in order. Used by one thread. */
final class QueueReplay implements ReplayListener {
    private static final Logger LOG = System.getLogger(QueueReplay.class.getName());

    private final Map<Integer, Latest<StoredQueue>> queues = new HashMap<>();
    private final Map<Long, Latest<StoredCopies>> states = new HashMap<>();
    private final RecoveredMessages messages = new RecoveredMessages();
    private final Map<Long, List<Integer>> replaced = new HashMap<>();
    private final Map<StoredMark.Pool, List<StoredMark>> marks = new LinkedHashMap<>();
    private final List<MarkWriter.Kept> markRecords = new ArrayList<>();
    private final Map<Long, StoredMark> seriesRecords = new LinkedHashMap<>();
    private final Map<Long, List<StoredMark>> stampedRecords = new LinkedHashMap<>();

    /** By queue, the stamped sends within the records of messages. */
    private final Map<Integer, UnsettledSends<Boolean>> carriedStamps = new HashMap<>();

    private final List<Long> superseded = new ArrayList<>();
    private final List<Note> notes = new ArrayList<>();
    private final StreamReplay streams = new StreamReplay();

    /** The marks within the records of messages. */
    private final Map<StoredMark.Pool, List<StoredMark>> carried = new LinkedHashMap<>();

    /** The batches that a crash has left unfinished, by number. */
    private final Map<Long, Intent> intents = new HashMap<>();

    private long latest;

    @Override
    public void record(JournalRecord entry) {
        switch (entry.type()) {
            case JournalStore.QUEUE -> {
                StoredQueue queue = QueueRecord.read(entry.header());
                keepLatest(queues, queue.number(), entry, queue);
            }
            case JournalStore.MESSAGE -> {
                MessageRecord.ParsedHead found = MessageRecord.head(entry.header());
                messages.add(entry.sequence(), entry.position(), found);
                latest = Math.max(latest, found.head().sentAt());
                if (found.marked()) {
                    carry(MessageRecord.mark(entry.header()));
                }
                if (found.replaced() != 0) {
                    replaced.computeIfAbsent(found.replaced(), s -> new ArrayList<>())
                            .add(found.group());
                }
            }
            case JournalStore.STATE -> {
                StateRecord.Parsed stated = StateRecord.read(entry.header());
                keepLatest(states, stated.sequence(), entry, stated.states());
            }
            case JournalStore.MARKS -> marks(entry.position(), MarkRecord.read(entry.header()));
            case JournalStore.INTENT ->
                    intents.put(
                            BatchWriter.batch(entry.header()),
                            new Intent(entry.sequence(), entry.position()));
            case JournalStore.NOTE -> note(entry, BatchWriter.batch(entry.header()), entry.body());
            case JournalStore.URGENT_NOTE -> note(entry, 0, entry.header());
            case JournalStore.APPENDED -> streams.appended(entry);
            case JournalStore.CURSOR -> streams.cursor(entry);
            default ->
                    throw MpregException.of(
                            ErrorCode.STORAGE_CORRUPT,
                            "segment "
                                    + Journal.segment(entry.position())
                                    + " holds a record of type "
                                    + entry.type()
                                    + ", which this node does not know; start the version of MPREG"
                                    + " that wrote it");
        }
    }

    private void marks(long position, List<StoredMark> found) {
        if (found.size() == 1 && found.get(0).isOfSeries()) {
            seriesRecords.put(position, found.get(0));
            return;
        }
        if (!found.isEmpty() && found.get(0).isStamped()) {
            stampedRecords.put(position, found);
            return;
        }
        long until = found.stream().mapToLong(StoredMark::until).max().orElse(0);
        StoredMark.Pool pool =
                found.isEmpty() ? new StoredMark.Pool(0, false) : found.get(0).pool();
        markRecords.add(new MarkWriter.Kept(position, found.size(), until, pool));
        found.forEach(this::remember);
    }

    private void carry(StoredMark mark) {
        if (mark.key() instanceof DedupeKey.Stamped key) {
            carriedStamps
                    .computeIfAbsent(mark.queue(), any -> new UnsettledSends<>(gone -> {}))
                    .add(key, true);
        } else {
            remember(carried, mark);
        }
    }

    private void remember(StoredMark mark) {
        remember(marks, mark);
    }

    /*
     * Trims the deduplication marks during the replay. The journal may have ten times as many as a
     * queue keeps, and collecting them all could exhaust the heap.
     */
    private static void remember(Map<StoredMark.Pool, List<StoredMark>> all, StoredMark mark) {
        List<StoredMark> ofQueue = all.computeIfAbsent(mark.pool(), pool -> new ArrayList<>());
        ofQueue.add(mark);
        if (ofQueue.size() >= mark.pool().limit() * 3 / 2) {
            keepLast(mark.pool(), ofQueue);
        }
    }

    /*
     * Sorts a queue's deduplication marks by expiry, and keeps only those that expire
     * last.
     */
    private static void keepLast(StoredMark.Pool pool, List<StoredMark> ofQueue) {
        ofQueue.sort(Comparator.comparingLong(StoredMark::until));
        ofQueue.subList(0, Math.max(0, ofQueue.size() - pool.limit())).clear();
    }

    private <K, T> void keepLatest(Map<K, Latest<T>> all, K key, JournalRecord entry, T value) {
        Latest<T> other = all.get(key);
        if (other == null || other.sequence < entry.sequence()) {
            all.put(key, new Latest<>(entry.sequence(), entry.position(), value));
            supersede(other == null ? 0 : other.position);
        } else {
            supersede(entry.position());
        }
    }

    /**
     * Returns the time of the last write in milliseconds since 1970.
     *
     * @param journal the journal's value; a journal of version 0.1.0 knows only the times of its
     *     files
     */
    long latest(long journal) {
        return Math.max(latest, journal);
    }

    /** Passes everything to recovery and releases orphaned records. */
    void present(
            Recovery recovery,
            OpenJournal work,
            Map<Integer, Long> definitions,
            EditedContents edits,
            ClockCorrection elapsed) {
        restoreStreams(work);
        for (Latest<StoredQueue> definition : queues.values()) {
            definitions.put(definition.value.number(), definition.position);
            recovery.queue(definition.value);
        }
        streams.presentCursors(recovery);
        streams.marks()
                .forEach(
                        mark -> {
                            if (mark.isOfSeries()) {
                                recovery.mark(mark);
                            } else if (mark.isStamped()) {
                                carry(mark);
                            } else {
                                remember(mark);
                            }
                        });
        presentStamps(recovery, work);
        seriesRecords.values().forEach(recovery::mark);
        seriesRecords.forEach(work.marks.series::known);
        carried.forEach((pool, some) -> completeMarks(work, pool, some, elapsed.now()));
        marks.forEach(QueueReplay::keepLast);
        marks.values().forEach(ofQueue -> ofQueue.forEach(recovery::mark));
        marks.clear();
        markRecords.forEach(work.marks::known);
        messages.forEach(
                (sequence, position, head, size, batch) -> {
                    Latest<StoredCopies> known = states.remove(sequence);
                    List<Integer> copies = replaced.getOrDefault(sequence, List.of());
                    if (!isKept(head)
                            || isUnfinished(batch, sequence)
                            || copies.contains(QueueStore.ALL)) {
                        long state = known == null ? 0 : known.position;
                        work.release(position, state, Durability.OS, Progress.IGNORED);
                        return;
                    }
                    StoredCopies of = StoredCopies.FRESH;
                    if (known != null) {
                        of = known.value;
                        for (int group : copies) {
                            of = of.finished(group);
                        }
                        work.states.known(position, sequence, known.position, of);
                        edits.found(position, of);
                    }
                    recovery.message(position, elapsed.seenNow(head), size, of);
                });
        states.values().forEach(known -> supersede(known.position));
        notes.sort(Comparator.comparingLong(Note::sequence));
        for (Note note : notes) {
            if (isUnfinished(note.batch, note.sequence)) {
                supersede(note.stored.ref());
            } else {
                recovery.note(note.stored);
            }
        }
        // An intent record marks its batch as uncommitted, so discard the intents last. If a crash
        // left a batch's records without their intent, the next start would take them for
        // committed.
        intents.values().forEach(intent -> supersede(intent.position));
        for (Long position : superseded) {
            work.discard(position);
        }
    }

    /*
     * A deduplication mark inside a message is also written as a record of its own, to outlast the
     * message. A crash may have come between the two writes, so write the missing records now.
     */
    private void completeMarks(
            OpenJournal work, StoredMark.Pool pool, List<StoredMark> some, long now) {
        Set<StoredMark> missing = new LinkedHashSet<>(some);
        missing.removeIf(mark -> mark.until() <= now);
        marks.getOrDefault(pool, List.of()).forEach(missing::remove);
        missing.forEach(this::remember);
        writeMissing(work, List.copyOf(missing));
    }

    private void presentStamps(Recovery recovery, OpenJournal work) {
        Set<Integer> deleted = new HashSet<>();
        stampedRecords.forEach(
                (position, some) -> {
                    work.marks.stamped.known(position, some);
                    some.forEach(recovery::mark);
                    some.forEach(mark -> deleted.add(mark.queue()));
                });
        deleted.removeAll(queues.keySet());
        deleted.forEach(work.marks.stamped::drop);
        carriedStamps.keySet().retainAll(queues.keySet());
        carriedStamps.forEach(
                (queue, sends) -> {
                    List<StoredMark> missing = sends.marks(queue, any -> true);
                    missing.removeIf(work.marks.stamped::has);
                    missing.forEach(recovery::mark);
                    writeMissing(work, missing);
                });
    }

    private static void writeMissing(OpenJournal work, List<StoredMark> missing) {
        try {
            work.marks.write(missing, SyncLevel.DISK);
        } catch (MpregException full) {
            // The journal has no room for the records of the deduplication marks. The node must
            // start anyway, so go on. The marks still apply from memory, and the next start finds
            // them again if their messages are still in the journal.
            LOG.log(Logger.Level.DEBUG, "the keys of moved messages are not stored", full);
        }
    }

    private void restoreStreams(OpenJournal work) {
        Map<Integer, StoredQueue> retaining = new TreeMap<>();
        for (Latest<StoredQueue> definition : queues.values()) {
            if (definition.value.settings().isStream()) {
                retaining.put(definition.value.number(), definition.value);
            }
        }
        // Release the records of deleted streams at once. A new queue may reuse such a number, and
        // must not find them after a crash.
        work.releaseNow(streams.retain(retaining.keySet(), this::isUnfinished));
        work.streams.restore(retaining.values(), streams);
    }

    private void note(JournalRecord entry, long batch, ByteBuffer content) {
        ByteBuffer copy = ByteBuffer.allocate(content.remaining()).put(content.duplicate()).flip();
        notes.add(new Note(entry.sequence(), batch, new StoredNote(entry.position(), copy)));
    }

    private boolean isUnfinished(long batch, long sequence) {
        Intent intent = batch == 0 ? null : intents.get(batch);
        return intent != null && intent.sequence < sequence;
    }

    private boolean isKept(StoredHead head) {
        Latest<StoredQueue> definition = queues.get(head.queue());
        return definition != null && definition.value.settings().durability() != Durability.MEMORY;
    }

    private void supersede(long position) {
        if (position != 0) {
            superseded.add(position);
        }
    }

    private record Latest<T>(long sequence, long position, T value) {}

    private record Intent(long sequence, long position) {}

    private record Note(long sequence, long batch, StoredNote stored) {}
}
