package io.mpreg.engine.queue.store;

import io.mpreg.engine.journal.Journal;
import io.mpreg.engine.journal.spi.AppendListener;
import io.mpreg.engine.journal.spi.SyncLevel;
import io.mpreg.engine.queue.spi.DedupeKey;
import io.mpreg.engine.queue.spi.StoredMark;
import io.mpreg.engine.queue.spi.UnsettledSends;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;

/**
 * The journal's records of {@link UnsettledSends}. A record is released when its last mark is
 * forgotten, which is after the record that has settled it.
 *
 * <p><b>Threads.</b> Thread-safe; never blocks.
 */
final class StampedMarks {
    private static final byte[] NOTHING = new byte[0];

    /** The marks that fit into one record. */
    private static final int PER_RECORD = 100;

    private final Journal journal;
    private final LongConsumer discard;

    // Guarded by this.
    private final Map<Integer, UnsettledSends<Written>> queues = new HashMap<>();
    private final List<Long> unused = new ArrayList<>();

    private static final class Written {
        final long position;
        int marks;

        Written(long position) {
            this.position = position;
        }
    }

    StampedMarks(Journal journal, LongConsumer discard) {
        this.journal = journal;
        this.discard = discard;
    }

    /**
     * Writes marks. A later append is durable only if they are, so they need no force.
     *
     * @throws io.mpreg.api.MpregException if the journal refuses them
     */
    void write(List<StoredMark> marks) {
        for (int from = 0; from < marks.size(); from += PER_RECORD) {
            List<StoredMark> some = marks.subList(from, Math.min(marks.size(), from + PER_RECORD));
            long position =
                    journal.tryAppend(
                            JournalStore.MARKS,
                            MarkRecord.write(some).get(0),
                            NOTHING,
                            SyncLevel.OS,
                            AppendListener.IGNORED);
            known(position, some);
        }
    }

    /** Registers a record of the journal. */
    void known(long position, List<StoredMark> marks) {
        Written record = new Written(position);
        change(
                () -> {
                    record.marks = marks.size();
                    for (StoredMark mark : marks) {
                        if (!of(mark.queue()).add((DedupeKey.Stamped) mark.key(), record)) {
                            forgotten(record);
                        }
                    }
                });
    }

    /** Returns whether a record has the send of a mark. */
    synchronized boolean has(StoredMark mark) {
        return of(mark.queue()).find(mark.id()) != null;
    }

    /** Releases the records of a queue that is gone. */
    void drop(int queue) {
        change(
                () -> {
                    of(queue).clear();
                    queues.remove(queue);
                });
    }

    private UnsettledSends<Written> of(int queue) {
        return queues.computeIfAbsent(queue, any -> new UnsettledSends<>(this::forgotten));
    }

    private void forgotten(Written record) {
        if (--record.marks == 0) {
            unused.add(record.position);
        }
    }

    private void change(Runnable action) {
        List<Long> positions;
        synchronized (this) {
            action.run();
            positions = List.copyOf(unused);
            unused.clear();
        }
        positions.forEach(discard::accept);
    }
}
