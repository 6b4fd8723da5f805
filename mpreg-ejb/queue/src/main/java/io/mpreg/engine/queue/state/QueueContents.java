package io.mpreg.engine.queue.state;

import io.mpreg.api.Ulid;
import io.mpreg.engine.queue.spi.Addressee;
import io.mpreg.engine.queue.spi.ConsumerName;
import io.mpreg.engine.queue.spi.DeadLetterCause;
import io.mpreg.engine.queue.spi.DedupeKey;
import io.mpreg.engine.queue.spi.Failures;
import io.mpreg.engine.queue.spi.StoredCopies;
import io.mpreg.engine.queue.spi.StoredHead;
import io.mpreg.engine.queue.spi.StoredMark;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The messages of a queue as a whole, for moving them to another node. Its methods run within a
 * step. They leave out the retained messages of a stream, which move as files.
 *
 * @param messages the unfinished messages and the dead letters, in the order of delivery
 * @param marks the receipts, and the deduplication keys whose window is open, apart from those of
 *     the messages
 */
public record QueueContents(List<Message> messages, List<StoredMark> marks) {
    /** A message as recovery would find it. */
    public record Message(long ref, StoredHead head, int size, StoredCopies copies) {}

    /**
     * Takes back all deliveries of a closed queue, and returns its contents, with held copies as
     * waiting ones.
     */
    public static QueueContents of(QueueState state, int queue, long millis) {
        state.deliveries().expanded().select(any -> true).forEach(state.deliveries()::giveBack);
        return new QueueContents(list(state, queue, any -> true), marks(state, queue, millis));
    }

    /** Returns the messages of some copies in the order of delivery, and changes nothing. */
    public static List<Message> list(QueueState state, int queue, Predicate<Copy> wanted) {
        Map<Copy, DeadLetterCause> causes = new HashMap<>();
        state.deadLetters().all().forEach(dead -> causes.put(dead.copy(), dead.cause()));

        Map<Long, List<Copy>> byMessage =
                all(state)
                        .filter(wanted)
                        .sorted(Comparator.comparingLong(copy -> copy.order))
                        .collect(
                                Collectors.groupingBy(
                                        Copy::ref, LinkedHashMap::new, Collectors.toList()));
        return byMessage.values().stream()
                .map(copies -> describe(state, queue, copies, causes))
                .toList();
    }

    /*
     * Returns the deduplication marks to transfer. Keys of messages that move too are left out: the
     * next owner derives them again, and a separate mark would remain after a purge of the message.
     */
    private static List<StoredMark> marks(QueueState state, int queue, long millis) {
        Deduplication keys = state.deduplication();
        Map<Ulid, List<DedupeKey>> derived = new HashMap<>();
        all(state).forEach(copy -> derived.put(copy.id(), keys.windowed(copy.terms, copy.id())));
        return Stream.of(
                        keys.openMarks(queue, state.now(), millis),
                        keys.receipts().marks(queue, millis),
                        keys.stampedMarks(queue))
                .flatMap(List::stream)
                .filter(mark -> !derived.getOrDefault(mark.id(), List.of()).contains(mark.key()))
                .toList();
    }

    private static Message describe(
            QueueState state, int queue, List<Copy> copies, Map<Copy, DeadLetterCause> causes) {
        Copy first = copies.get(0);
        long groups = first.terms.isDirected() ? state.groups.mask() : 0;
        StoredCopies progress = StoredCopies.FRESH;
        for (Copy copy : copies) {
            DeadLetterCause cause = causes.get(copy);
            if (cause != null) {
                progress = progress.dead(copy.group, cause);
            } else if (!(copy instanceof Copy.Personal)) {
                Failures failures = state.repairs().failures(copy);
                progress =
                        failures.endsDelay() || failures.crashes() > 0
                                ? progress.failed(copy.group, failures)
                                : progress;
            }
            groups |= copy.group >= 0 ? 1L << copy.group : 0;
        }
        List<Addressee> addressees = List.of();
        if (first.terms.isDirected()) {
            addressees = List.copyOf(first.fanOut().expected.values());
            for (ConsumerName name : first.fanOut().acknowledgedBy()) {
                progress = progress.acknowledged(name);
            }
            for (Map.Entry<ConsumerName, Failures> one : first.fanOut().failures.entrySet()) {
                progress = progress.failed(one.getKey(), one.getValue());
            }
        } else if ((groups & state.groups.mask()) == 0) {
            // Only dead letters of deleted groups remain of this message. Recovery gives a message
            // whose groups are all gone to the first group, unless some group has finished it. So
            // record it as finished there, or it would be delivered again.
            progress = progress.finished(state.groups.all().get(0).bit);
        }
        return new Message(
                first.ref,
                new StoredHead(queue, first.id(), first.sentAt, first.terms, groups, addressees),
                first.size,
                progress);
    }

    private static Stream<Copy> all(QueueState state) {
        return Stream.concat(
                active(state), state.deadLetters().all().stream().map(DeadLetters.Dead::copy));
    }

    private static Stream<Copy> active(QueueState state) {
        return Stream.concat(
                        Stream.concat(
                                state.copies.waiting().stream(),
                                state.repairs().withdrawn().stream()),
                        Stream.concat(
                                state.deliveries().inFlight.select(any -> true).stream()
                                        .map(DeliveryState::copy),
                                state.holds().all().stream().map(HeldCopies.Entry::copy)))
                .filter(copy -> !copy.isStreamed());
    }

    /** Returns the given ids that are in the queue, each with its reference. */
    public static Map<Ulid, Long> refs(QueueState state, Set<Ulid> ids) {
        return all(state)
                .filter(copy -> ids.contains(copy.id()))
                .collect(Collectors.toMap(Copy::id, Copy::ref, Math::min));
    }

    /**
     * Returns whether the queue has a message or a dead letter that was sent at or after a time.
     */
    public static boolean hasSince(QueueState state, long millis) {
        return all(state).anyMatch(copy -> copy.sentAt >= millis);
    }

    /**
     * Joins a group, and returns the unfinished messages since a time of which it has no copy, each
     * addressed to it alone.
     */
    public static List<Message> lacking(QueueState state, int queue, String group, long millis) {
        ConsumerGroup heir = state.groups.join(group);
        Set<Ulid> has =
                all(state)
                        .filter(copy -> copy.group == heir.bit)
                        .map(Copy::id)
                        .collect(Collectors.toSet());
        Set<Long> listed = new HashSet<>();
        return active(state)
                .filter(
                        copy ->
                                !copy.terms.isDirected()
                                        && copy.sentAt >= millis
                                        && !has.contains(copy.id())
                                        && listed.add(copy.ref()))
                .sorted(Comparator.comparingLong(copy -> copy.order))
                .map(
                        copy ->
                                new Message(
                                        copy.ref,
                                        new StoredHead(
                                                queue,
                                                copy.id(),
                                                copy.sentAt,
                                                copy.terms,
                                                heir.mask(),
                                                List.of()),
                                        copy.size,
                                        StoredCopies.FRESH))
                .toList();
    }

    /** Returns the number of sends and acknowledgements so far. */
    public static long operations(QueueState state) {
        return state.counters.sent + state.counters.acknowledged;
    }

    /** Returns the number of waiting messages. */
    public static int depth(QueueState state) {
        return state.copies.depth();
    }

    /** Returns the first messages of a queue that has no consumers. */
    public static List<Copy> oldest(QueueState state, int limit) {
        List<Copy> first = new ArrayList<>();
        state.groups.all().get(0).ready.forEach(copy -> first.add(copy) && first.size() < limit);
        return first;
    }

    /** Removes the messages that {@link #oldest} has returned. */
    public static void removeOldest(QueueState state, int count) {
        for (int i = 0; i < count; i++) {
            state.copies.fire(
                    Objects.requireNonNull(state.groups.all().get(0).ready.take()),
                    Copy.Event.SKIP);
        }
    }

    /**
     * Removes the first message that is not spared from a queue that has no consumers, and returns
     * its id.
     */
    public static Optional<Ulid> dropOldest(QueueState state, List<Ulid> spared) {
        Set<Ulid> staying = new HashSet<>(spared);
        ReadyCopies ready = state.groups.all().get(0).ready;
        List<Copy> passed = new ArrayList<>();
        Copy oldest = ready.take();
        while (oldest != null && staying.contains(oldest.id())) {
            passed.add(oldest);
            oldest = ready.take();
        }
        passed.forEach(ready::putBack);
        if (oldest == null) {
            return Optional.empty();
        }
        state.copies.fire(oldest, Copy.Event.SKIP);
        return Optional.of(oldest.id());
    }

    /** Returns whether the queue has neither messages nor dead letters. */
    public static boolean isEmpty(QueueState state) {
        return all(state).findAny().isEmpty()
                && (state.feeds == null || state.feeds.store.first() == state.feeds.store.next());
    }

    /**
     * The messages of a serving queue as of one step, which are listed later and without the lock.
     * Deliveries and held copies count as waiting ones.
     *
     * <p>It shares the packed blocks and the copies with the queue, and keeps apart only what may
     * change: progress, and the position of a delayed copy.
     *
     * <p><b>Threads.</b> Created within a step, then used by one thread at a time.
     */
    public static final class Snapshot implements DeliveryOrder.Sink {
        private static final Comparator<Copy> IN_ORDER =
                Comparator.comparingLong(copy -> copy.order);

        private final int queue;
        private final Map<Byte, ArrayDeque<long[]>> packed = new TreeMap<>();
        private final List<Copy> loose = new ArrayList<>();
        private final Map<Long, Message> progressed = new HashMap<>();
        private final PriorityQueue<Run> runs =
                new PriorityQueue<>(Comparator.comparing(Run::head, IN_ORDER));
        private long copies;
        private boolean sorted;

        /** Copies in the order of delivery. */
        private record Run(Copy head, Iterator<Copy> rest) {}

        public Snapshot(QueueState state, int queue) {
            this.queue = queue;
            state.groups.forEachReady(ready -> ready.share(this));
            state.copies.unclaimed.forEach(this::add);
            state.copies.away.all().forEach(this::add);
            state.copies.schedule.forEachDelayed(this::add);
            state.deliveries().inFlight.select(any -> true).forEach(one -> add(one.copy()));
            state.holds().all().forEach(one -> add(one.copy()));
            state.repairs().withdrawn().forEach(this::add);
            Map<Copy, DeadLetterCause> causes = new HashMap<>();
            for (DeadLetters.Dead dead : state.deadLetters().all()) {
                add(dead.copy());
                causes.put(dead.copy(), dead.cause());
            }
            describeProgress(state, causes);
            loose.replaceAll(this::fixed);
            copies += loose.size();
        }

        @Override
        public void addReady(Copy copy) {
            if (copy.state == Copy.State.READY) {
                add(copy);
            }
        }

        @Override
        public void addPacked(byte group, long[] block) {
            packed.computeIfAbsent(group, any -> new ArrayDeque<>()).add(block);
            copies += block.length / Copy.PACKED_LONGS;
        }

        /*
         * Only copies whose message has a record in the store belong to the snapshot. A copy that
         * was loaded from a stream has a negative reference, and its message is read from the
         * stream's log instead.
         */
        private void add(Copy copy) {
            if (copy.ref > 0) {
                loose.add(copy);
            }
        }

        private void describeProgress(QueueState state, Map<Copy, DeadLetterCause> causes) {
            Map<Long, List<Copy>> byMessage = new LinkedHashMap<>();
            for (Copy copy : loose) {
                if (copy.failed > 0
                        || copy.state == Copy.State.DEAD
                        || copy.terms.isDirected()
                        || copy.state == Copy.State.BACKOFF
                        || isReleased(state, copy)) {
                    byMessage.computeIfAbsent(copy.ref, any -> new ArrayList<>(1));
                }
            }
            if (byMessage.isEmpty()) {
                return;
            }
            loose.removeIf(
                    copy -> {
                        List<Copy> same = byMessage.get(copy.ref);
                        return same != null && same.add(copy) && same.size() > 1;
                    });
            byMessage.forEach(
                    (ref, same) -> progressed.put(ref, describe(state, queue, same, causes)));
        }

        private static boolean isReleased(QueueState state, Copy copy) {
            return copy.terms.notBefore() != 0 && state.repairs().failures(copy).endsDelay();
        }

        /*
         * A delayed copy gets a new order number when it becomes due, which would disturb sorting
         * outside the lock. So the snapshot keeps a stand-in with the present number.
         */
        private Copy fixed(Copy copy) {
            if (copy.state != Copy.State.SCHEDULED) {
                return copy;
            }
            Copy standIn = new Copy(copy.ref, head(copy, 0), copy.size, copy.since, copy.group);
            standIn.order = copy.order;
            return standIn;
        }

        private StoredHead head(Copy copy, long groups) {
            return new StoredHead(queue, copy.id(), copy.sentAt, copy.terms, groups);
        }

        /** Returns an upper bound of the number of messages. */
        public long copies() {
            return copies;
        }

        /** Returns the next message in the order of delivery; null after the last. */
        public @Nullable Message next() {
            if (!sorted) {
                sorted = true;
                loose.sort(IN_ORDER);
                resume(loose.iterator());
                packed.forEach((group, blocks) -> resume(unpacking(group, blocks)));
            }
            if (runs.isEmpty()) {
                return null;
            }
            Copy first = take();
            Message known = progressed.isEmpty() ? null : progressed.remove(first.ref);
            if (known != null) {
                return known;
            }
            long groups = 1L << first.group;
            while (!runs.isEmpty() && runs.element().head.ref == first.ref) {
                groups |= 1L << take().group;
            }
            return new Message(first.ref, head(first, groups), first.size, StoredCopies.FRESH);
        }

        private Copy take() {
            Run run = runs.remove();
            resume(run.rest);
            return run.head;
        }

        private void resume(Iterator<Copy> rest) {
            if (rest.hasNext()) {
                runs.add(new Run(rest.next(), rest));
            }
        }

        private static Iterator<Copy> unpacking(byte group, ArrayDeque<long[]> blocks) {
            return new Iterator<>() {
                private int at;

                @Override
                public boolean hasNext() {
                    return !blocks.isEmpty();
                }

                @Override
                public Copy next() {
                    Copy copy = new Copy(blocks.getFirst(), at, group);
                    at += Copy.PACKED_LONGS;
                    if (at == blocks.getFirst().length) {
                        blocks.removeFirst();
                        at = 0;
                    }
                    return copy;
                }
            };
        }
    }
}
