package io.mpreg.engine.queue.state;

import io.mpreg.api.Ulid;
import io.mpreg.engine.memory.RecentMap;
import io.mpreg.engine.queue.spi.DedupeKey.InSeries;
import io.mpreg.engine.queue.spi.StoredMark;
import io.mpreg.engine.queue.state.Deduplication.FirstSend;
import io.mpreg.engine.time.MessageSeries;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The progress of each {@link MessageSeries} in one queue. Guarded by the queue's lock. */
final class SeriesKeys {

    /** The number of messages that a sender is taken to repeat at a new home. */
    private static final int FIRST = 16;

    private final Map<Long, Progress> all = RecentMap.lastUsed(MessageSeries.MAX_PER_RECEIVER);

    private static final class Progress {
        /** The messages that are being stored or are unfinished. */
        final NavigableMap<Ulid, FirstSend> open = new TreeMap<>();

        final NavigableMap<Ulid, FirstSend> extras = new TreeMap<>();

        /** The highest id that is stored and no longer open. */
        @Nullable Ulid ended;

        /** The first id that ended here, which an earlier home of the queue may have too. */
        @Nullable Ulid earliest;

        /** Whether the messages go to a stream, where they end as soon as they are stored. */
        boolean appends;

        /** The sends since the queue has opened, without those that have failed. */
        long sends;

        NavigableMap<Ulid, FirstSend> of(InSeries key) {
            return key.rule() == MessageSeries.Rule.EXTRA ? extras : open;
        }

        void end(Ulid id) {
            earliest = earliest == null ? id : earliest;
            ended = ended == null || id.compareTo(ended) > 0 ? id : ended;
        }

        void endAppended() {
            while (appends && !open.isEmpty() && open.firstEntry().getValue().isStored()) {
                end(open.pollFirstEntry().getKey());
            }
        }
    }

    private Progress progress(Ulid id) {
        Progress progress =
                all.computeIfAbsent(MessageSeries.numberOf(id), number -> new Progress());
        progress.endAppended();
        return progress;
    }

    /** Returns the send of which a message is a duplicate, if any. */
    @Nullable FirstSend find(InSeries key) {
        Progress series = progress(key.id());
        if (key.rule() == MessageSeries.Rule.EXTRA) {
            return series.extras.get(key.id());
        }
        if (series.ended != null && series.ended.compareTo(key.id()) >= 0) {
            return FirstSend.known(series.ended);
        }
        Map.Entry<Ulid, FirstSend> other = series.open.ceilingEntry(key.id());
        if (other == null && key.rule() == MessageSeries.Rule.ALONE) {
            other = (series.open.isEmpty() ? series.extras : series.open).lastEntry();
        }
        return other == null ? null : other.getValue();
    }

    /** Returns whether this very message is known to have been in the queue. */
    boolean hasHad(InSeries key) {
        Progress series = progress(key.id());
        return series.of(key).containsKey(key.id())
                || key.id().equals(series.ended)
                || key.id().equals(series.earliest);
    }

    /** Registers a send, which is not pinned if it goes to a stream. */
    void add(InSeries key, FirstSend send, boolean pinned) {
        Progress series = progress(key.id());
        if (pinned || key.rule() != MessageSeries.Rule.EXTRA) {
            series.sends++;
            series.appends |= !pinned;
            series.of(key).putIfAbsent(key.id(), send);
        }
    }

    /** Forgets a send that has failed. */
    void withdraw(InSeries key, FirstSend send) {
        Progress series = progress(key.id());
        if (series.of(key).remove(key.id(), send)) {
            series.sends--;
        }
    }

    boolean isAmongFirst(InSeries key) {
        return progress(key.id()).sends <= FIRST;
    }

    /** Notes that a stored message has ended, in whichever way. */
    void end(InSeries key) {
        Progress series = progress(key.id());
        series.of(key).remove(key.id());
        if (key.rule() != MessageSeries.Rule.EXTRA) {
            series.end(key.id());
        }
    }

    /** Returns a mark for each series of which a message has ended. */
    List<StoredMark> marks(int queue) {
        List<StoredMark> marks = new ArrayList<>();
        for (Progress series : all.values()) {
            series.endAppended();
            if (series.ended != null) {
                marks.add(StoredMark.ofSeries(queue, series.ended));
            }
        }
        return marks;
    }
}
