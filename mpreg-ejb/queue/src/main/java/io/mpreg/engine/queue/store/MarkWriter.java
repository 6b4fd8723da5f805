package io.mpreg.engine.queue.store;

import io.mpreg.api.Ulid;
import io.mpreg.engine.journal.Journal;
import io.mpreg.engine.journal.spi.AppendListener;
import io.mpreg.engine.journal.spi.SyncLevel;
import io.mpreg.engine.queue.spi.DedupeKey;
import io.mpreg.engine.queue.spi.StoredMark;
import io.mpreg.engine.time.MessageSeries;
import io.mpreg.engine.time.Platform;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Writes and expires deduplication marks. Messages that are released together share one record,
 * which is written before the release and lives as long as its last mark. Beyond {@link
 * #MAX_MARKS}, the marks that expire first are dropped. Receipts have records of their own, and a
 * limit for each queue.
 *
 * <p><b>Threads.</b> Thread-safe; never blocks.
 */
final class MarkWriter {

    static final int MAX_MARKS = 1_000_000;

    private static final byte[] NOTHING = new byte[0];
    private static final Duration MIN_WAIT = Duration.ofSeconds(1);

    private final OpenJournal work;
    private final Journal journal;
    private final Platform platform;
    final SeriesMarks series;
    final StampedMarks stamped;
    private final Shelf keys = new Shelf(MAX_MARKS);
    private final Map<Integer, Shelf> receipts = new ConcurrentHashMap<>();

    MarkWriter(OpenJournal work, Journal journal, Platform platform) {
        this.work = work;
        this.journal = journal;
        this.platform = platform;
        this.series = new SeriesMarks(journal, work::discard);
        this.stamped = new StampedMarks(journal, work::discard);
    }

    /** Registers a record of the journal. */
    void known(Kept record) {
        // Twice the limit, because records go as a whole and their counts are rounded up.
        Shelf shelf =
                record.pool.receipts()
                        ? receipts.computeIfAbsent(
                                record.pool.queue(), any -> new Shelf(2 * StoredMark.MAX_RECEIPTS))
                        : keys;
        shelf.keep(record);
    }

    /**
     * Writes marks. A later append is durable only if they are.
     *
     * @throws io.mpreg.api.MpregException if the journal refuses them
     */
    void write(List<StoredMark> marks, SyncLevel level) {
        List<StoredMark> expiring = new ArrayList<>(0);
        List<StoredMark> stamps = new ArrayList<>(0);
        for (StoredMark mark : marks) {
            if (mark.isOfSeries()) {
                series.write(mark, level);
            } else {
                (mark.isStamped() ? stamps : expiring).add(mark);
            }
        }
        stamped.write(stamps);
        if (expiring.stream().anyMatch(StoredMark::isReceipt)) {
            expiring.stream()
                    .collect(Collectors.groupingBy(StoredMark::pool))
                    .values()
                    .forEach(ofPool -> writeExpiring(ofPool, level));
        } else if (!expiring.isEmpty()) {
            writeExpiring(expiring, level);
        }
    }

    private void writeExpiring(List<StoredMark> marks, SyncLevel level) {
        long until = marks.stream().mapToLong(StoredMark::until).max().orElse(0);
        List<byte[]> forms = MarkRecord.write(marks);
        // A full journal must take a cancellation, or its queue could not leave.
        boolean urgent =
                marks.size() == 1
                        && marks.get(0).key() instanceof DedupeKey.Receipt receipt
                        && receipt.groups() == 0;
        for (byte[] form : forms) {
            long position =
                    urgent
                            ? journal.tryNote(
                                    JournalStore.MARKS, form, level, AppendListener.IGNORED)
                            : journal.tryAppend(
                                    JournalStore.MARKS,
                                    form,
                                    NOTHING,
                                    level,
                                    AppendListener.IGNORED);
            known(new Kept(position, marks.size() / forms.size() + 1, until, marks.get(0).pool()));
        }
    }

    /** Records that share a limit of marks. */
    private final class Shelf {
        private final int limit;
        private final Object lock = new Object();

        // Guarded by lock.
        private final PriorityQueue<Kept> records =
                new PriorityQueue<>(Comparator.comparingLong(Kept::until));
        private long count;
        private boolean awaited;

        Shelf(int limit) {
            this.limit = limit;
        }

        void keep(Kept record) {
            synchronized (lock) {
                records.add(record);
                count += record.marks;
            }
            releaseExpired();
        }

        /*
         * Releases the expired records and, while there are too many marks, those that
         * expire next. Then schedules the next run.
         */
        private void releaseExpired() {
            List<Kept> over = new ArrayList<>(0);
            Duration next = Duration.ZERO;
            synchronized (lock) {
                long now = platform.clock().millis();
                Kept first;
                while ((first = records.peek()) != null && (first.until <= now || count > limit)) {
                    over.add(records.remove());
                    count -= first.marks;
                }
                if (first != null && !awaited) {
                    awaited = true;
                    next = Duration.ofMillis(first.until - now);
                }
            }
            for (Kept kept : over) {
                work.discard(kept.position);
            }
            if (!next.isZero()) {
                Duration wait = next.compareTo(MIN_WAIT) < 0 ? MIN_WAIT : next;
                platform.timers().schedule(wait, this::again);
            }
        }

        private void again() {
            synchronized (lock) {
                awaited = false;
            }
            releaseExpired();
        }
    }

    /** A record with the number of its marks, the end of the last one, and the first one's pool. */
    record Kept(long position, int marks, long until, StoredMark.Pool pool) {}

    /**
     * Writes the marks of {@link MessageSeries}. Each has a record of its own, which the next mark
     * of its series replaces. Beyond {@link #MAX_SERIES}, the one that was written longest ago is
     * dropped.
     */
    static final class SeriesMarks {

        private static final int MAX_SERIES = 2 * MessageSeries.MAX_PER_RECEIVER;

        private record Written(long position, Ulid id) {}

        private final Journal journal;
        private final LongConsumer discard;

        // Guarded by this.
        private final Map<StoredMark.Slot, Written> latest = new LinkedHashMap<>();

        SeriesMarks(Journal journal, LongConsumer discard) {
            this.journal = journal;
            this.discard = discard;
        }

        /**
         * Writes a mark, unless the journal has a later one.
         *
         * @throws io.mpreg.api.MpregException if the journal refuses it
         */
        void write(StoredMark mark, SyncLevel level) {
            if (!isOutdated(mark)) {
                byte[] record = RecordFormats.bytes(mark);
                known(
                        journal.tryAppend(
                                JournalStore.MARKS, record, NOTHING, level, AppendListener.IGNORED),
                        mark);
            }
        }

        /**
         * Registers a record. The one that it replaces is released after it, so one always stays.
         */
        void known(long position, StoredMark mark) {
            Written surplus = keep(new Written(position, mark.id()), mark);
            if (surplus != null) {
                discard.accept(surplus.position);
            }
        }

        private synchronized boolean isOutdated(StoredMark mark) {
            Written present = latest.get(mark.slot());
            return present != null && present.id.compareTo(mark.id()) >= 0;
        }

        private synchronized @Nullable Written keep(Written written, StoredMark mark) {
            if (isOutdated(mark)) {
                return written;
            }
            Written replaced = latest.remove(mark.slot());
            latest.put(mark.slot(), written);
            return latest.size() > MAX_SERIES
                    ? latest.remove(latest.keySet().iterator().next())
                    : replaced;
        }
    }
}
