package io.mpreg.engine.queue.store;

import io.mpreg.engine.journal.Journal;
import io.mpreg.engine.journal.spi.AppendListener;
import io.mpreg.engine.journal.spi.SyncLevel;
import io.mpreg.engine.queue.spi.StoredMark;
import io.mpreg.engine.time.Platform;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;

/**
 * Writes and expires deduplication marks. Messages that are released together share one record,
 * which is written before the release and lives as long as its last mark. Beyond {@link
 * #MAX_MARKS}, the marks that expire first are dropped.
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
    private final Object lock = new Object();

    // Guarded by lock.
    private final PriorityQueue<Kept> records =
            new PriorityQueue<>(Comparator.comparingLong(Kept::until));
    private long count;
    private boolean awaited;

    MarkWriter(OpenJournal work, Journal journal, Platform platform) {
        this.work = work;
        this.journal = journal;
        this.platform = platform;
    }

    /** Registers a recovered record. */
    void known(Kept record) {
        keep(record.position, record.marks, record.until);
    }

    /**
     * Writes marks. A later append is durable only if they are.
     *
     * @throws io.mpreg.api.MpregException if the journal refuses them
     */
    void write(List<StoredMark> marks, SyncLevel level) {
        long until = marks.stream().mapToLong(StoredMark::until).max().orElse(0);
        List<byte[]> forms = MarkRecord.write(marks);
        for (byte[] form : forms) {
            long position =
                    journal.tryAppend(
                            JournalStore.MARKS, form, NOTHING, level, AppendListener.IGNORED);
            keep(position, marks.size() / forms.size() + 1, until);
        }
    }

    private void keep(long position, int marks, long until) {
        synchronized (lock) {
            records.add(new Kept(position, marks, until));
            count += marks;
        }
        releaseExpired();
    }

    /*
     * Releases the expired records and schedules the next run.
     */
    private void releaseExpired() {
        List<Kept> over = new ArrayList<>(0);
        Duration next = Duration.ZERO;
        synchronized (lock) {
            long now = platform.clock().millis();
            Kept first;
            while ((first = records.peek()) != null && (first.until <= now || count > MAX_MARKS)) {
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

    /** A record with the number of its marks, and the end of the last one. */
    record Kept(long position, int marks, long until) {}
}
