package io.mpreg.engine.queue.state;

import io.mpreg.api.queue.QueueStats;
import io.mpreg.api.stream.StreamInfo;
import io.mpreg.engine.queue.spi.BrowsePosition;
import io.mpreg.engine.queue.spi.ConsumerName;
import io.mpreg.engine.queue.spi.Failures;
import io.mpreg.engine.queue.spi.QueueGauges;
import io.mpreg.engine.queue.spi.StreamStore;
import io.mpreg.engine.queue.spi.client.CopyView;
import io.mpreg.engine.queue.spi.client.FailingMessages;
import io.mpreg.engine.queue.spi.client.MessageState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The figures and the messages of a queue, as operators see them. Its methods change nothing, and
 * run within a step.
 */
public final class QueueReadings {

    /** A delay that counts as endless: a thousand years. */
    private static final long ENDLESS_MS = Duration.ofDays(365_000).toMillis();

    private static final int NAMED_KEYS = 5;

    private QueueReadings() {}

    /** A listed copy, or a stand-in for a packed one, with its view at that moment. */
    public record Listed(Copy copy, CopyView view) {}

    /**
     * Lists the next ready copies, or the next delayed ones if the position is among these. A
     * position has one copy: that with the most failures.
     */
    public static CopyChunk<Listed> waiting(
            QueueState state, BrowsePosition after, Predicate<Copy> wanted) {
        CopyChunk<Listed> chunk = newChunk();
        BiConsumer<BrowsePosition, Copy> sink =
                (position, copy) -> {
                    if (wanted.test(copy)) {
                        chunk.add(position, new Listed(copy, view(state, copy)));
                    }
                };
        if (after.delayed()) {
            delayed(state, after, chunk.run(), sink);
        } else {
            ready(state, after, chunk, sink);
        }
        return chunk;
    }

    private static CopyChunk<Listed> newChunk() {
        return new CopyChunk<>((one, other) -> other.copy.failed > one.copy.failed ? other : one);
    }

    private static void ready(
            QueueState state,
            BrowsePosition after,
            CopyChunk<Listed> chunk,
            BiConsumer<BrowsePosition, Copy> sink) {
        Supplier<Predicate<Copy>> runs =
                () -> {
                    Predicate<BrowsePosition> run = chunk.run();
                    return copy -> {
                        BrowsePosition position = state.groups.positionOf(copy);
                        boolean within = run.test(position);
                        if (within && copy.isWaiting() && !isDelayed(copy)) {
                            sink.accept(position, copy);
                        }
                        return within;
                    };
                };
        CopyPosition from =
                new CopyPosition(
                        (int) Math.min(Integer.MAX_VALUE, after.rank()), after.order() + 1);
        state.groups.forEachReady(ready -> ready.show(from, runs));
        Predicate<Copy> parked = runs.get();
        for (Copy original : state.copies.parked.tailMap(after, false).values()) {
            if (!parked.test(parked(original))) {
                break;
            }
        }
    }

    private static Copy parked(Copy original) {
        Set<Copy.Awaited> awaited = original.fanOut().awaited;
        return awaited.isEmpty() ? original : awaited.iterator().next();
    }

    private static boolean isDelayed(Copy copy) {
        return copy.state == Copy.State.SCHEDULED || copy.state == Copy.State.BACKOFF;
    }

    private static void delayed(
            QueueState state,
            BrowsePosition after,
            Predicate<BrowsePosition> run,
            BiConsumer<BrowsePosition, Copy> sink) {
        for (CopySchedule.Due<Copy> due :
                state.copies.schedule.after(after.rank(), after.order())) {
            BrowsePosition position = new BrowsePosition(true, due.at(), due.number());
            if (!run.test(position)) {
                return;
            }
            sink.accept(position, due.copy());
        }
    }

    /** Lists the next copies that are in flight or held, in the order of their deliveries. */
    public static CopyChunk<Listed> unacknowledged(
            QueueState state, BrowsePosition after, Predicate<Copy> wanted) {
        // This visits all deliveries in flight and all held copies under the lock. The consumers'
        // credit bounds the former and the open transactions the latter, so the cost does not grow
        // with the queue's depth.
        TreeMap<BrowsePosition, Supplier<Listed>> next = new TreeMap<>();
        BiConsumer<BrowsePosition, Supplier<Listed>> sink =
                (position, copy) -> {
                    if (position.compareTo(after) > 0
                            && (next.size() <= CopyChunk.POSITIONS
                                    || position.compareTo(next.lastKey()) < 0)) {
                        next.put(position, copy);
                        if (next.size() > CopyChunk.POSITIONS + 1) {
                            next.pollLastEntry();
                        }
                    }
                };
        for (DeliveryState delivery :
                state.deliveries().expanded().select(one -> wanted.test(one.copy()))) {
            sink.accept(
                    new BrowsePosition(false, 0, delivery.number),
                    () -> new Listed(delivery.copy(), view(state, delivery)));
        }
        for (HeldCopies.Entry held : state.holds().all()) {
            if (wanted.test(held.copy())) {
                sink.accept(
                        new BrowsePosition(false, 0, held.hold().delivery()),
                        () -> new Listed(held.copy(), view(state, held)));
            }
        }
        CopyChunk<Listed> chunk = newChunk();
        Predicate<BrowsePosition> run = chunk.run();
        next.forEach(
                (position, copy) -> {
                    if (run.test(position)) {
                        chunk.add(position, copy.get());
                    }
                });
        return chunk;
    }

    private static CopyView view(QueueState state, Copy waiting) {
        return view(
                state,
                waiting,
                isDelayed(waiting) ? MessageState.DELAYED : MessageState.READY,
                Optional.empty());
    }

    private static CopyView view(QueueState state, DeliveryState delivery) {
        long handed = delivery.handedAt();
        long age = handed < 0 ? 0 : state.now() - handed / QueueStep.NANOS_PER_MILLI;
        ConsumerName consumer = delivery.consumer().name;
        return view(
                state,
                delivery.copy(),
                MessageState.UNACKED,
                Optional.of(
                        new CopyView.Unsettled(
                                consumer.group(),
                                Optional.of(consumer.plainId()),
                                Optional.empty(),
                                Math.max(0, age))));
    }

    private static CopyView view(QueueState state, HeldCopies.Entry held) {
        return view(
                state,
                held.copy(),
                MessageState.UNACKED,
                Optional.of(
                        new CopyView.Unsettled(
                                Objects.requireNonNullElse(
                                        state.groups.at(held.copy().group).name, ""),
                                Optional.empty(),
                                Optional.of(held.hold().id().transaction()),
                                Math.max(0, state.step.millis() - held.hold().since()))));
    }

    private static CopyView view(
            QueueState state,
            Copy copy,
            MessageState shown,
            Optional<CopyView.Unsettled> unsettled) {
        long wait = isDelayed(copy) ? state.copies.schedule.dueOf(copy) - state.now() : ENDLESS_MS;
        return new CopyView(
                copy.id(),
                shown,
                copy.sentAt,
                copy.terms.priority(),
                copy.terms.orderingKey(),
                copy.failed,
                state.copies.notes.error(copy),
                wait >= ENDLESS_MS ? Optional.empty() : Optional.of(state.step.millis() + wait),
                state.copies.notes.move(copy).map(Failures.Move::target),
                unsettled);
    }

    /** Returns the copies that wait for another try; empty if there are none. */
    public static Optional<FailingMessages> failing(QueueState state) {
        List<Copy> all =
                state.copies.notes.failing().stream().filter(state.copies::awaitsTry).toList();
        if (all.isEmpty()) {
            return Optional.empty();
        }
        Copy first = all.get(0);
        return Optional.of(
                new FailingMessages(
                        view(state, first),
                        state.copies.groupOf(first),
                        state.now() - state.copies.notes.since(first),
                        all.size(),
                        all.stream()
                                .flatMap(copy -> copy.terms.orderingKey().stream())
                                .distinct()
                                .limit(NAMED_KEYS)
                                .toList(),
                        state.deliveries().isBlocked()));
    }

    /** Returns the facts that decide whether the queue delivers. It looks at no deep line. */
    public static FlowReading flow(QueueState state) {
        List<DeliveryState> inFlight = state.deliveries().expanded().select(any -> true);
        List<HeldCopies.Entry> held = state.holds().all();
        Set<Copy> interrupted = state.repairs().interrupted().keySet();
        Iterator<CopySchedule.Due<Copy>> delays =
                state.copies.schedule.after(Long.MIN_VALUE, 0).iterator();
        return new FlowReading(
                state.groups.isPaused(),
                state.groups.ranks.isCallingRoll(),
                new FlowReading.Some(
                        interrupted.stream().map(Copy::ref).distinct().count(),
                        interrupted.stream().findFirst().map(copy -> view(state, copy))),
                new FlowReading.Some(
                        state.copies.parked.size(),
                        Optional.ofNullable(state.copies.parked.firstEntry())
                                .map(first -> view(state, parked(first.getValue())))),
                new FlowReading.Some(
                        state.copies.schedule.delayed(),
                        delays.hasNext()
                                ? Optional.of(view(state, delays.next().copy()))
                                : Optional.empty()),
                new FlowReading.Some(
                        held.size(),
                        held.stream()
                                .min(Comparator.comparingLong(one -> one.hold().since()))
                                .map(one -> view(state, one))),
                withOldest(state, inFlight),
                state.copies.dead.size(),
                state.groups.all().stream()
                        .map(group -> flow(state, group, inFlight, held))
                        .toList());
    }

    private static FlowReading.Some withOldest(QueueState state, List<DeliveryState> deliveries) {
        return new FlowReading.Some(
                deliveries.size(),
                deliveries.stream()
                        .min(Comparator.comparingLong(DeliveryState::number))
                        .map(one -> view(state, one)));
    }

    private static FlowReading.Group flow(
            QueueState state,
            ConsumerGroup group,
            List<DeliveryState> all,
            List<HeldCopies.Entry> held) {
        List<ReadyCopies> lines = new ArrayList<>(List.of(group.ready));
        group.consumers.forEach(consumer -> lines.add(consumer.ready));
        List<DeliveryState> inFlight =
                all.stream().filter(one -> one.consumer().group == group).toList();
        Map<Copy, CopyView> holders = new LinkedHashMap<>();
        lines.forEach(
                line -> line.keyHolders().forEach(copy -> holders.put(copy, view(state, copy))));
        inFlight.forEach(
                one -> holders.computeIfPresent(one.copy(), (copy, plain) -> view(state, one)));
        held.forEach(
                one -> holders.computeIfPresent(one.copy(), (copy, plain) -> view(state, one)));
        Optional.ofNullable(state.copies.subscription)
                .flatMap(SubscriptionRules::blocker)
                .ifPresent(copy -> holders.put(copy, view(state, copy)));
        holders.keySet().removeIf(copy -> copy.state == Copy.State.WITHDRAWN);
        GroupFeed feed = group.name == null ? null : group.feed;
        long unloaded =
                feed == null || state.feeds == null
                        ? 0
                        : feed.unloaded(state.feeds.store.first(), state.feeds.store.next());
        return new FlowReading.Group(
                Objects.requireNonNullElse(group.name, ""),
                new FlowReading.Some(
                        unloaded + lines.stream().mapToLong(ReadyCopies::size).sum(),
                        lines.stream()
                                .map(ReadyCopies::first)
                                .flatMap(Optional::stream)
                                .findFirst()
                                .map(copy -> view(state, copy))),
                group.hasWork(),
                feed != null && feed.isFull(),
                List.copyOf(holders.values()),
                withOldest(state, inFlight),
                group.consumers.stream()
                        .map(
                                one ->
                                        new FlowReading.Taker(
                                                one.name.plainId(),
                                                state.groups.isActive(one),
                                                one.hasOwnWork(),
                                                waitOf(one)))
                        .toList());
    }

    private static FlowReading.Wait waitOf(ConsumerState consumer) {
        if (consumer.credit() <= 0) {
            return consumer.grant == null ? FlowReading.Wait.CREDIT : FlowReading.Wait.TAKE;
        }
        return switch (consumer.activity) {
            case THROTTLED -> FlowReading.Wait.TURN;
            case REFUSED -> FlowReading.Wait.THREAD;
            case IDLE -> idleWait(consumer);
            case BUSY, STALLED -> FlowReading.Wait.NOTHING;
        };
    }

    private static FlowReading.Wait idleWait(ConsumerState consumer) {
        if (!consumer.unreadable.isEmpty()) {
            return FlowReading.Wait.READABLE;
        }
        return consumer.options.selects() ? FlowReading.Wait.MATCH : FlowReading.Wait.NOTHING;
    }

    /** Returns the gauges of a queue, whose records count as some more ready messages. */
    public static QueueGauges gauges(QueueState state, long more) {
        List<Copy> next = new ArrayList<>();
        state.groups.forEachReady(ready -> ready.forEachOldest(next::add));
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
        return new QueueGauges.Stream(
                info,
                missed,
                state.counters.fullWindows,
                state.counters.leased,
                state.counters.expanded);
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

    /** Returns the age of the oldest message that is next or in flight; -1 if there is none. */
    public static long unsettledAge(QueueState state) {
        List<Copy> copies = new ArrayList<>();
        state.groups.forEachReady(ready -> ready.forEach(first -> !copies.add(first)));
        for (ConsumerGroup group : state.groups.all()) {
            state.deliveries().of(group).forEach(delivery -> copies.add(delivery.copy()));
        }
        return copies.stream()
                .mapToLong(copy -> copy.age(state.step.now(), state.step.millis()))
                .max()
                .orElse(-1);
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
        state.groups.forEachReady(ready -> ready.forEachOldest(measure));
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
}
