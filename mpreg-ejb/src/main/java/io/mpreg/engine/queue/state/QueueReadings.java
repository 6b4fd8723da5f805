package io.mpreg.engine.queue.state;

import io.mpreg.api.queue.QueueStats;
import io.mpreg.api.stream.StreamInfo;
import io.mpreg.engine.queue.cursor.GroupFeed;
import io.mpreg.engine.queue.spi.BrowsePosition;
import io.mpreg.engine.queue.spi.QueueGauges;
import io.mpreg.engine.queue.spi.StreamStore;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * The figures and the waiting messages of a queue, as operators see them. Its methods change
 * nothing, and run within a step.
 */
public final class QueueReadings {

    private QueueReadings() {}

    /** Selects the waiting messages that follow a position, apart from those of a stream. */
    public static Selection browse(QueueState state, int limit, BrowsePosition after) {
        Selection next = new Selection(limit, after, state.groups.byPriority);
        if (!after.delayed()) {
            state.groups.forEachReady(ready -> ready.after(after, next::offer, next::offer));
            state.copies.unclaimed.forEach(next::offer);
            state.copies.away.all().forEach(next::offer);
        }
        if (next.isComplete()) {
            state.copies.schedule.forEachDelay(
                    due -> next.offer(new BrowsePosition(true, due.at, due.number), due.copy));
        }
        return next;
    }

    /** Returns the gauges of a queue, whose records count as some more ready messages. */
    public static QueueGauges gauges(QueueState state, long more) {
        List<Copy> next = new ArrayList<>();
        state.groups.forEachReady(ready -> ready.forEach(first -> !next.add(first)));
        if (!state.copies.unclaimed.isEmpty()) {
            next.add(state.copies.unclaimed.iterator().next());
        }
        long oldest = unloadedAge(state);
        for (Copy copy : next) {
            oldest = Math.max(oldest, copy.age(state.step.now(), state.step.millis()));
        }
        return new QueueGauges(
                state.groups.isPaused(),
                saturated(state.copies.readyCopies() + unloaded(state) + more),
                state.deliveries().unsettled() + state.holds().size(),
                state.holds().size(),
                state.holds().oldestAge(),
                state.copies.schedule.delayed(),
                state.copies.dead.size(),
                oldest,
                state.groups.consumers().size(),
                state.counters.counts(state.step.now()),
                state.counters.work,
                stream(state).map(info -> streamGauges(state, info)),
                throttling(state, oldest));
    }

    private static Optional<QueueGauges.Throttling> throttling(QueueState state, long oldest) {
        return Optional.ofNullable(state.deliveries().throttle).map(one -> one.gauges(oldest));
    }

    private static QueueGauges.Stream streamGauges(QueueState state, StreamInfo info) {
        Map<String, Long> missed = new TreeMap<>();
        forEachFeed(state, (group, feed) -> missed.put(group.name, group.missedHere));
        return new QueueGauges.Stream(info, missed, state.counters.fullWindows);
    }

    /** Returns the retained messages and the groups of a stream; empty for an ordinary queue. */
    public static Optional<StreamInfo> stream(QueueState state) {
        if (state.feeds == null) {
            return Optional.empty();
        }
        StreamStore store = state.feeds.store;
        long first = store.first();
        long next = store.next();
        List<StreamInfo.Group> groups = new ArrayList<>();
        forEachFeed(
                state,
                (group, feed) ->
                        groups.add(
                                new StreamInfo.Group(
                                        Objects.requireNonNull(group.name),
                                        feed.cursor().lowest(first),
                                        feed.cursor().unsettled(first, next),
                                        feed.missed(first))));
        groups.sort(Comparator.comparing(StreamInfo.Group::group));
        return Optional.of(new StreamInfo(first, next, store.bytes(), groups, store.damaged()));
    }

    private static void forEachFeed(QueueState state, BiConsumer<ConsumerGroup, GroupFeed> sink) {
        for (ConsumerGroup group : state.groups.all()) {
            if (group.name != null && group.feed != null) {
                sink.accept(group, group.feed);
            }
        }
    }

    /** Returns the number of messages that a stream's groups have yet to load. */
    private static long unloaded(QueueState state) {
        long[] sum = {0};
        if (state.feeds != null) {
            StreamStore store = state.feeds.store;
            forEachFeed(
                    state, (group, feed) -> sum[0] += feed.unloaded(store.first(), store.next()));
        }
        return sum[0];
    }

    private static long unloadedAge(QueueState state) {
        return state.feeds == null ? 0 : state.feeds.oldestAge();
    }

    private static int saturated(long count) {
        return (int) Math.min(Integer.MAX_VALUE, count);
    }

    /** Returns the statistics of a queue, whose records count as some more waiting messages. */
    public static QueueStats stats(QueueState state, long more) {
        long[] oldest = {unloadedAge(state)};
        Consumer<Copy> measure =
                copy ->
                        oldest[0] =
                                Math.max(
                                        oldest[0], copy.age(state.step.now(), state.step.millis()));
        // Ready copies are in the order of sending, apart from delayed ones, so the first one will
        // do.
        state.groups.forEachReady(
                ready ->
                        ready.forEach(
                                copy -> {
                                    measure.accept(copy);
                                    return false;
                                }));
        state.copies.schedule.forEachDelayed(measure);
        state.copies.unclaimed.forEach(measure);
        state.copies.away.all().forEach(measure);
        long lag =
                stream(state).stream()
                        .flatMap(info -> info.groups().stream())
                        .mapToLong(StreamInfo.Group::lag)
                        .max()
                        .orElse(0);
        return state.counters.stats(
                state.step.now(),
                saturated(state.copies.depth() + lag + more),
                state.deliveries().unsettled(),
                oldest[0],
                state.holds().size());
    }

    /**
     * Collects the first copies after a browse position, one per message. Filled under the queue's
     * lock and read after it.
     */
    public static final class Selection {

        private final int limit;
        private final BrowsePosition after;
        private final boolean byPriority;
        private final TreeMap<BrowsePosition, Copy> entries = new TreeMap<>();
        private final Map<Long, BrowsePosition> places = new HashMap<>();
        private boolean all = true;

        Selection(int limit, BrowsePosition after, boolean byPriority) {
            this.limit = limit;
            this.after = after;
            this.byPriority = byPriority;
        }

        /** Returns the copies in browse order. */
        public Map<BrowsePosition, Copy> entries() {
            return entries;
        }

        /** Returns whether no further message follows. */
        public boolean isComplete() {
            return all;
        }

        /** Offers a copy that is not delayed; returns false if later ones cannot fit either. */
        boolean offer(Copy copy) {
            return offer(
                    new BrowsePosition(false, byPriority ? copy.terms.priority() : 0, copy.order),
                    copy);
        }

        boolean offer(BrowsePosition place, Copy copy) {
            if (copy.isStreamed() || place.compareTo(after) <= 0) {
                return true;
            }
            if (entries.size() >= limit && place.compareTo(entries.lastKey()) > 0) {
                all = false;
                return false;
            }
            BrowsePosition known = places.get(copy.ref);
            if (known != null && known.compareTo(place) <= 0) {
                return true;
            }
            if (known != null) {
                entries.remove(known);
            }
            entries.put(place, copy);
            places.put(copy.ref, place);
            if (entries.size() > limit) {
                places.remove(entries.pollLastEntry().getValue().ref);
                all = false;
            }
            return true;
        }
    }
}
