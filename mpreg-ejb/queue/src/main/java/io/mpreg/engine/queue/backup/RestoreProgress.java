package io.mpreg.engine.queue.backup;

import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.spi.StoredMark;
import io.mpreg.engine.time.MessageSeries;

/**
 * The trace of a restore in its queue, by which a repetition recognises the messages there as its
 * own. It is stored as the mark of a {@link MessageSeries}, which never expires, and is replicated
 * and moves with the queue.
 *
 * @param series the number of the backup and its queue
 * @param count the number of earlier marks
 * @param staysPaused true if the queue was paused before the restore
 * @param appends true if the messages of a stream get new offsets
 */
record RestoreProgress(
        long series, long count, boolean done, boolean staysPaused, boolean appends) {
    private static final int DONE = 1;
    private static final int STAYS_PAUSED = 2;
    private static final int APPENDS = 4;
    private static final int FLAG_BITS = 3;

    /** Returns the last mark of a series; one that is done if there is none. */
    static RestoreProgress in(LiveQueue queue, long series) {
        long bits =
                queue.call(state -> state.deduplication().openMarks(0, state.now(), 0)).stream()
                        .filter(
                                mark ->
                                        mark.isOfSeries()
                                                && MessageSeries.numberOf(mark.id()) == series)
                        .mapToLong(mark -> mark.id().millis())
                        .findAny()
                        .orElse(DONE);
        return new RestoreProgress(
                series,
                bits >> FLAG_BITS,
                (bits & DONE) != 0,
                (bits & STAYS_PAUSED) != 0,
                (bits & APPENDS) != 0);
    }

    RestoreProgress begun(boolean paused, boolean newOffsets) {
        return new RestoreProgress(series, count + 1, false, paused, newOffsets);
    }

    RestoreProgress ended() {
        return new RestoreProgress(series, count + 1, true, staysPaused, appends);
    }

    StoredMark stored() {
        return StoredMark.ofSeries(
                0,
                MessageSeries.id(
                        series,
                        count << FLAG_BITS
                                | (done ? DONE : 0)
                                | (staysPaused ? STAYS_PAUSED : 0)
                                | (appends ? APPENDS : 0)));
    }
}
