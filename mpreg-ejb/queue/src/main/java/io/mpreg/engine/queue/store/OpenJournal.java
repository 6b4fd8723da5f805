package io.mpreg.engine.queue.store;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.queue.Durability;
import io.mpreg.engine.journal.Journal;
import io.mpreg.engine.journal.spi.AppendListener;
import io.mpreg.engine.journal.spi.JournalRecord;
import io.mpreg.engine.journal.spi.MovedRecords;
import io.mpreg.engine.journal.spi.SyncLevel;
import io.mpreg.engine.queue.spi.QueueStore.Progress;
import io.mpreg.engine.queue.spi.StoredMark;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.Scheduler;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The open journal of a {@link JournalStore}, and its writers.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class OpenJournal {
    final Journal journal;
    final StateWriter states;
    final MarkWriter marks;
    final JournalStreams streams;
    final BatchWriter batches;
    private final MovedRecords moves;
    private final ReleaseWriter onDisk;
    private final ReleaseWriter written;

    /** The positions whose ordered releases may still wait for a batch. Guarded by itself. */
    private final Set<Long> unplaced = new LinkedHashSet<>();

    OpenJournal(
            Journal journal, MovedRecords moves, JournalStore.LogFolder logs, Platform platform) {
        this.journal = journal;
        this.moves = moves;
        // If the worker pool rejects the retry of a write, it runs on the timer's thread instead.
        Scheduler retries = new Scheduler(platform.workers(), platform, () -> true);
        this.states = new StateWriter(this, moves, retries);
        this.marks = new MarkWriter(this, journal, platform);
        this.batches = new BatchWriter(this, moves);
        this.onDisk = new ReleaseWriter(journal, marks, SyncLevel.DISK, retries);
        this.written = new ReleaseWriter(journal, marks, SyncLevel.OS, retries);
        this.streams = new JournalStreams(this, logs, platform, retries);
    }

    /** Reads a record that must be live. */
    JournalRecord read(long position) {
        return journal.read(moves.resolve(position))
                .orElseThrow(
                        () ->
                                MpregException.of(
                                        ErrorCode.STORAGE,
                                        "the message at position "
                                                + position
                                                + " is not in the journal any more"));
    }

    /** Releases records in their order and before any later append; may wait for room. */
    void releaseNow(List<Long> positions) {
        for (int from = 0; from < positions.size(); from += Journal.MAX_RELEASE) {
            long[] part =
                    positions.stream()
                            .skip(from)
                            .limit(Journal.MAX_RELEASE)
                            .mapToLong(moves::forget)
                            .toArray();
            journal.release(part, SyncLevel.OS, AppendListener.IGNORED);
        }
    }

    /** Releases a record, and {@code another} unless that is 0. */
    void release(long position, long another, Durability level, Progress progress) {
        release(position, another, List.of(), level, progress);
    }

    /** Releases like {@link #release}, and lets {@link #placeReleases} hurry that. */
    void releaseInOrder(long position, long another, Durability level, Progress progress) {
        long now = moves.forget(position);
        synchronized (unplaced) {
            unplaced.add(now);
        }
        release(
                now,
                another,
                level,
                new Progress() {
                    @Override
                    public void reached(long ref, Durability reached) {
                        placed(List.of(now));
                        progress.reached(ref, reached);
                    }

                    @Override
                    public void failed(MpregException reason) {
                        placed(List.of(now));
                        progress.failed(reason);
                    }
                });
    }

    /**
     * Puts the ordered releases before any later append; may wait for room. Their batches repeat
     * them, which has no effect, and confirm them.
     */
    void placeReleases() {
        List<Long> positions;
        synchronized (unplaced) {
            positions = List.copyOf(unplaced);
        }
        releaseNow(positions);
        placed(positions);
    }

    private void placed(List<Long> positions) {
        synchronized (unplaced) {
            positions.forEach(unplaced::remove);
        }
    }

    /** Releases a record that is no longer needed, without waiting. */
    void discard(long position) {
        release(position, 0, Durability.OS, Progress.IGNORED);
    }

    /** Releases the records and stores deduplication marks in their place. */
    void release(
            long position,
            long another,
            List<StoredMark> known,
            Durability level,
            Progress progress) {
        long now = moves.forget(position);
        long other = another == 0 ? 0 : moves.forget(another);
        switch (level) {
            case DISK -> onDisk.add(now, other, known, progress);
            case OS -> written.add(now, other, known, progress);
            case MEMORY -> {
                written.add(now, other, List.of(), Progress.IGNORED);
                progress.reached(position, Durability.MEMORY);
            }
        }
    }

    /** Completes the pending writes, then closes the journal and the logs of the streams. */
    void close() {
        try {
            streams.finish();
            onDisk.finish();
            written.finish();
        } finally {
            try {
                journal.close();
            } finally {
                streams.close();
            }
        }
    }
}
