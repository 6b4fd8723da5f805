package io.mpreg.engine.monitor;

import io.mpreg.engine.time.Clock;
import io.mpreg.engine.time.HybridClock;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A ring buffer of the latest events, bounded in count and bytes.
 *
 * <p>Each slot has a stamp: 0 when empty, twice the event's sequence plus 2 when full, and odd
 * during a write. Writers claim a slot by its stamp, so they never read the old event. Readers
 * check the stamp before and after reading.
 *
 * <p><b>Threads.</b> Thread-safe and lock-free.
 */
final class EventRing {

    /** The estimated size of an event without its texts. */
    private static final int BASE_BYTES = 160;

    /** The estimated size of an event in a chunk, with an id of usual length. */
    private static final int MEMBER_BYTES = 128;

    /** The number of chunks that must fit for the ring to accept chunks. */
    private static final int MIN_CHUNKS = 16;

    /** Events between two checks of the byte limit; a large event is checked at once. */
    private static final int CHECK_EVERY = 64;

    private static final int SIZE_CACHE_SLOTS = 16;

    private static final int LARGE = 16 << 10;

    private static final VarHandle STAMP = MethodHandles.arrayElementVarHandle(long[].class);

    private final Clock clock;
    private final int capacity;
    private final long[] stamps;
    private final long[] millis;
    private final int[] sizes;
    private final @Nullable RingEntry[] events;
    private final long maxBytes;
    private final AtomicLong next = new AtomicLong();
    private final AtomicLong oldest = new AtomicLong();
    private final LongAdder bytes = new LongAdder();

    /**
     * Sizes of recent detail maps. Entries are immutable, so threads share them without
     * synchronization.
     */
    private final @Nullable Sized[] sizeCache = new Sized[SIZE_CACHE_SLOTS];

    /** Null while the node has no peers. */
    private volatile @Nullable HybridTimes hybrid;

    EventRing(int capacity, long maxBytes, Clock clock) {
        this.capacity = capacity;
        this.stamps = new long[capacity];
        this.millis = new long[capacity];
        this.sizes = new int[capacity];
        this.events = new RingEntry[capacity];
        this.maxBytes = maxBytes;
        this.clock = clock;
    }

    /** Stores the reading of a hybrid clock with each event from now on. */
    void orderBy(HybridClock order) {
        hybrid = new HybridTimes(order, new long[capacity]);
    }

    void add(Event event) {
        put(reserve(1), event, clock.millis());
    }

    /** Reserves places for events and returns the first. A place may stay empty. */
    long reserve(int count) {
        return next.getAndAdd(count);
    }

    /** Stores an event at a reserved place. */
    void put(long place, Event event, long now) {
        int size = size(event);
        put(place, 1, now, size, event, 0);
        if (place % CHECK_EVERY == 0 || size > LARGE) {
            shrink();
        }
    }

    /** Returns whether the ring is large enough for chunks of this length. */
    boolean takesChunksOf(int count) {
        return count * MIN_CHUNKS <= capacity
                && (long) count * MEMBER_BYTES * MIN_CHUNKS <= maxBytes;
    }

    /** Stores a chunk at the first of the places reserved for its full capacity. */
    void put(long place, EventChunk chunk, long now) {
        int count = chunk.capacity();
        int size = BASE_BYTES + count * MEMBER_BYTES;
        if (!chunk.details().isEmpty()) {
            size += (int) Math.min(LARGE, size(chunk.details()));
        }
        // Clear the other places, or their events from the previous lap would survive.
        int gone = 0;
        int slot = slot(place);
        for (int i = 1; i < count; i++) {
            slot = slot + 1 < capacity ? slot + 1 : 0;
            if (stamps[slot] != 0) {
                gone += empty(slot, place + i);
            }
        }
        put(place, count, now, size, chunk, -gone);
        if (place % CHECK_EVERY + count > CHECK_EVERY) {
            shrink();
        }
    }

    /** Returns the matching events, oldest first. */
    List<RecordedEvent> select(Predicate<Event> test) {
        List<RecordedEvent> found = new ArrayList<>();
        scan(0, test, found::add);
        found.sort(Comparator.comparingLong(RecordedEvent::sequence));
        return found;
    }

    /**
     * Visits the matching events, roughly newest first. Chunks that begin before a place may be
     * skipped.
     */
    void scan(long from, Predicate<Event> test, Consumer<RecordedEvent> found) {
        long end = next.get();
        int slot = slot(end);
        for (long left = Math.min(capacity, end - from); left > 0; left--) {
            slot = (slot == 0 ? capacity : slot) - 1;
            read(slot, end - capacity, test, found);
        }
    }

    int capacity() {
        return capacity;
    }

    /** Returns the number of places ever reserved. */
    long total() {
        return next.get();
    }

    long bytes() {
        return bytes.sum();
    }

    /** Returns the number of places reserved from a given place on. */
    long since(long place) {
        return next.get() - place;
    }

    /* A writer that has stalled for a lap may leave an event from before the first place in an empty slot. */
    private void read(int slot, long first, Predicate<Event> test, Consumer<RecordedEvent> found) {
        while (true) {
            long stamp = (long) STAMP.getAcquire(stamps, slot);
            long sequence = stamp / 2 - 1;
            if (stamp == 0 || isWriting(stamp) || sequence < first) {
                return;
            }
            RingEntry what = events[slot];
            long at = millis[slot];
            int size = sizes[slot];
            HybridTimes times = hybrid;
            long latest = times == null ? 0 : times.bySlot[slot];
            VarHandle.acquireFence();
            if ((long) STAMP.getOpaque(stamps, slot) == stamp) {
                if (what instanceof EventChunk chunk) {
                    read(chunk, sequence, latest, size / chunk.capacity(), test, found);
                } else if (what instanceof Event event && test.test(event)) {
                    found.accept(
                            new RecordedEvent(
                                    sequence, at, HybridClock.stamp(latest, at), size, event));
                }
                return;
            }
        }
    }

    private static void read(
            EventChunk chunk,
            long sequence,
            long latest,
            int size,
            Predicate<Event> test,
            Consumer<RecordedEvent> found) {
        for (int i = chunk.size() - 1; i >= 0; i--) {
            Event event = chunk.event(i);
            if (test.test(event)) {
                long at = chunk.millis(i);
                found.accept(
                        new RecordedEvent(
                                sequence + i, at, HybridClock.stamp(latest, at), size, event));
            }
        }
    }

    private void put(long number, int count, long now, int size, RingEntry what, int freed) {
        long sequence = number;
        while (true) {
            int slot = slot(sequence);
            long mine = 2 * sequence + 2;
            long before = (long) STAMP.getAcquire(stamps, slot);
            if (before > mine) {
                // Other writers are a full lap ahead, so this event is out of date.
                bytes.add(freed);
                return;
            }
            if (isWriting(before)) {
                // A writer of the previous lap still holds the slot; take a new one.
                sequence = next.getAndAdd(count);
                continue;
            }
            if (STAMP.compareAndSet(stamps, slot, before, mine + 1)) {
                int change = freed + size - (before == 0 ? 0 : sizes[slot]);
                events[slot] = what;
                millis[slot] = now;
                sizes[slot] = size;
                HybridTimes times = hybrid;
                if (times != null) {
                    times.bySlot[slot] = times.clock.latest();
                }
                STAMP.setRelease(stamps, slot, mine);
                if (change != 0) {
                    bytes.add(change);
                }
                return;
            }
        }
    }

    private void shrink() {
        long excess = bytes.sum() - maxBytes;
        while (excess > 0) {
            long end = next.get();
            long sequence = oldest.get();
            if (sequence >= end) {
                return;
            }
            long from = Math.max(sequence, end - capacity);
            if (oldest.compareAndSet(sequence, from + 1)) {
                excess -= clear(from);
            }
        }
    }

    private int clear(long sequence) {
        int size = empty(slot(sequence), sequence);
        bytes.add(-size);
        return size;
    }

    /*
     * Empties a slot and returns the freed bytes, which the caller must subtract.
     */
    private int empty(int slot, long sequence) {
        long stamp = (long) STAMP.getAcquire(stamps, slot);
        if (stamp == 0
                || isWriting(stamp)
                || stamp > 2 * sequence + 2
                || !STAMP.compareAndSet(stamps, slot, stamp, stamp + 1)) {
            return 0;
        }
        int size = sizes[slot];
        events[slot] = null;
        STAMP.setRelease(stamps, slot, 0L);
        return size;
    }

    private int slot(long sequence) {
        return (int) (sequence % capacity);
    }

    private static boolean isWriting(long stamp) {
        return (stamp & 1) != 0;
    }

    private int size(Event event) {
        long size = (long) BASE_BYTES + length(event.trackingId()) + length(event.correlationId());
        Map<String, String> details = event.details();
        if (!details.isEmpty()) {
            size += size(details);
        }
        return (int) Math.min(Integer.MAX_VALUE, size);
    }

    /*
     * Frequent events reuse one detail map, so its size is cached.
     */
    @SuppressWarnings("ReferenceEquality") // the same instance
    private long size(Map<String, String> details) {
        int place = System.identityHashCode(details) & SIZE_CACHE_SLOTS - 1;
        Sized last = sizeCache[place];
        if (last != null && last.details == details) {
            return last.bytes;
        }
        long size = 0;
        for (Map.Entry<String, String> detail : details.entrySet()) {
            size += 64 + detail.getKey().length() + 2L * detail.getValue().length();
        }
        sizeCache[place] = new Sized(details, size);
        return size;
    }

    private static int length(Object id) {
        return id instanceof String text ? text.length() : 0;
    }

    private record Sized(Map<String, String> details, long bytes) {}

    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record HybridTimes(HybridClock clock, long[] bySlot) {}
}
