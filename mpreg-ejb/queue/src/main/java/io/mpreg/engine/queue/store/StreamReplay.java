package io.mpreg.engine.queue.store;

import io.mpreg.engine.journal.spi.JournalRecord;
import io.mpreg.engine.queue.spi.QueueStore.Recovery;
import io.mpreg.engine.queue.spi.StoredMark;
import io.mpreg.engine.queue.spi.StreamStore;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;

/** Collects the journal's records of streams, and sorts out the void ones. Used by one thread. */
final class StreamReplay {
    private final Map<Integer, Found> streams = new TreeMap<>();

    /**
     * An appended message that no checkpoint has released.
     *
     * @param bytes the size of its record
     */
    record Message(
            long offset,
            long sequence,
            long position,
            long batch,
            List<StoredMark> marks,
            int bytes) {}

    /** A record of a cursor. */
    record Cursor(long sequence, long position, StreamRecords.Cursor value) {}

    /** The records of one stream. */
    static final class Found {

        /** After {@link #retain}, the messages in the order of their offsets. */
        final List<Message> messages = new ArrayList<>();

        /** After {@link #retain}, the latest record of each cursor that exists. */
        final List<Cursor> cursors = new ArrayList<>();
    }

    void appended(JournalRecord entry) {
        int bytes = entry.header().remaining() + entry.body().remaining();
        StreamRecords.Appended one = StreamRecords.appended(entry.header());
        int queue = MessageRecord.head(ByteBuffer.wrap(one.message())).head().queue();
        of(queue)
                .messages
                .add(
                        new Message(
                                one.offset(),
                                entry.sequence(),
                                entry.position(),
                                one.batch(),
                                one.marks(),
                                bytes));
    }

    void cursor(JournalRecord entry) {
        StreamRecords.Cursor one = StreamRecords.cursor(entry.header());
        of(one.queue()).cursors.add(new Cursor(entry.sequence(), entry.position(), one));
    }

    Found of(int queue) {
        return streams.computeIfAbsent(queue, number -> new Found());
    }

    /**
     * Keeps the records that count, and returns the positions of the others in the order in which
     * they must be released.
     *
     * @param queues the numbers of the streams that exist
     * @param unfinished whether a batch number and a sequence belong to a batch without a commit
     */
    List<Long> retain(Set<Integer> queues, BiPredicate<Long, Long> unfinished) {
        List<Long> gone = new ArrayList<>();
        streams.forEach(
                (queue, found) -> {
                    boolean exists = queues.contains(queue);
                    List<Message> all = List.copyOf(found.messages);
                    found.messages.clear();
                    for (Message one : all) {
                        if (exists && !unfinished.test(one.batch, one.sequence)) {
                            found.messages.add(one);
                        } else {
                            gone.add(one.position);
                        }
                    }
                    // After a repair of the journal, two records may have the same offset. Sort the
                    // later one first, because it is the valid one.
                    found.messages.sort(
                            Comparator.comparingLong(Message::offset)
                                    .thenComparingLong(one -> -one.sequence));
                    retainLatest(found.cursors, exists, gone);
                });
        return gone;
    }

    private static void retainLatest(List<Cursor> cursors, boolean exists, List<Long> gone) {
        Map<Integer, Cursor> latest = new TreeMap<>(StreamStore.RECOVERY_ORDER);
        cursors.sort(Comparator.comparingLong(Cursor::sequence));
        for (Cursor one : cursors) {
            Cursor before = latest.put(one.value.bit(), one);
            if (before != null) {
                gone.add(before.position);
            }
        }
        cursors.clear();
        for (Cursor one : latest.values()) {
            if (exists && one.value.state() != null) {
                cursors.add(one);
            } else {
                gone.add(one.position);
            }
        }
    }

    /** Passes the cursors of the groups, and those of the streams themselves, to recovery. */
    void presentCursors(Recovery recovery) {
        for (Found found : streams.values()) {
            for (Cursor one : found.cursors) {
                byte[] state = one.value.state();
                if (state != null && one.value.bit() != CursorWriter.BOUNDS) {
                    recovery.cursor(one.value.queue(), one.value.bit(), state);
                }
            }
        }
    }

    /** Returns the deduplication marks that are still in the records of their messages. */
    List<StoredMark> marks() {
        return streams.values().stream()
                .flatMap(found -> found.messages.stream())
                .flatMap(one -> one.marks.stream())
                .toList();
    }
}
