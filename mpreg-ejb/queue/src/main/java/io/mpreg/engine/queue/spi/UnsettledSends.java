package io.mpreg.engine.queue.spi;

import io.mpreg.api.Ulid;
import io.mpreg.wire.transaction.DeliveryStamp;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The sends that one queue has had, and that their source may repeat. A send stays until a later
 * {@link DeliveryStamp} of its source settles it, however long that takes. The live queue and its
 * store each keep one, and feed it the same marks, in any order.
 *
 * <p><b>Bounds.</b> Each fault of a source leaves its last deliveries unsettled. Beyond {@link
 * #MAX_SENDS}, the source with the most sends loses its oldest. Beyond {@link #MAX_SOURCES}, the
 * source with the lowest number goes. All numbers that remain are higher, so the lowest of them
 * still fences the sources that have gone.
 *
 * <p><b>Threads.</b> Not thread-safe.
 *
 * @param <V> what its owner keeps with a send
 */
public final class UnsettledSends<V> {
    public static final int MAX_SENDS = 32_768;
    public static final int MAX_SOURCES = 128;

    private final Consumer<V> forgotten;
    private final Map<Long, Source> sources = new HashMap<>(2);
    private final Map<Ulid, V> sends = new HashMap<>(2);
    private long displaced;

    private record Delivery(DeliveryStamp stamp, List<Ulid> ids) {}

    private static final class Source {
        /** The deliveries by number. The last one always stays, because its stamp is the fence. */
        final TreeMap<Long, Delivery> deliveries = new TreeMap<>();

        int sends;

        long number() {
            return deliveries.lastKey();
        }
    }

    /**
     * Creates an empty memory.
     *
     * @param forgotten receives the value of each send that is settled or displaced
     */
    public UnsettledSends(Consumer<V> forgotten) {
        this.forgotten = forgotten;
    }

    /** Returns the value of a send of any source; null if it is not known. */
    public @Nullable V find(Ulid send) {
        return sends.get(send);
    }

    public boolean knows(long source) {
        return sources.containsKey(source);
    }

    /** Returns the number that supersedes a stamp, if its sends may have been forgotten. */
    public OptionalLong supersedes(DeliveryStamp stamp) {
        Source source = sources.get(stamp.source());
        if (source != null) {
            return stamp.number() < source.number()
                    ? OptionalLong.of(source.number())
                    : OptionalLong.empty();
        }
        long lowest = sources.size() < MAX_SOURCES ? 0 : lowest().getValue().number();
        return stamp.number() <= lowest ? OptionalLong.of(lowest) : OptionalLong.empty();
    }

    private Map.Entry<Long, Source> lowest() {
        return Collections.min(
                sources.entrySet(), Comparator.comparingLong(one -> one.getValue().number()));
    }

    /** Adds a send, and returns false if it is known or settled already. */
    public boolean add(DedupeKey.Stamped key, V value) {
        DeliveryStamp stamp = key.stamp();
        Source source = sources.computeIfAbsent(stamp.source(), any -> new Source());
        Delivery delivery = source.deliveries.get(stamp.number());
        if (delivery == null) {
            Map.Entry<Long, Delivery> last = source.deliveries.lastEntry();
            if (last != null && last.getValue().stamp.settles(stamp.number())) {
                return false;
            }
            delivery = new Delivery(stamp, new ArrayList<>());
            source.deliveries.put(stamp.number(), delivery);
        }
        if (delivery.ids.isEmpty()) {
            settle(source, stamp);
        }
        boolean added = sends.putIfAbsent(key.send(), value) == null;
        if (added) {
            delivery.ids.add(key.send());
            source.sends++;
        }
        keepBounds();
        return added;
    }

    private void settle(Source source, DeliveryStamp stamp) {
        Iterator<Delivery> earlier =
                source.deliveries.headMap(stamp.settled(), true).values().iterator();
        while (earlier.hasNext()) {
            Delivery one = earlier.next();
            if (stamp.settles(one.stamp.number())) {
                earlier.remove();
                forget(source, one);
            }
        }
    }

    private void forget(Source source, Delivery delivery) {
        source.sends -= delivery.ids.size();
        delivery.ids.forEach(id -> forgotten.accept(Objects.requireNonNull(sends.remove(id))));
    }

    private void keepBounds() {
        if (sources.size() > MAX_SOURCES) {
            Source gone = Objects.requireNonNull(sources.remove(lowest().getKey()));
            gone.deliveries.values().forEach(delivery -> forget(gone, delivery));
        }
        while (sends.size() > MAX_SENDS) {
            Source largest =
                    Collections.max(sources.values(), Comparator.comparingInt(one -> one.sends));
            Delivery oldest = largest.deliveries.firstEntry().getValue();
            displaced += oldest.ids.size();
            forget(largest, oldest);
            oldest.ids.clear();
            if (largest.deliveries.size() > 1) {
                largest.deliveries.pollFirstEntry();
            }
        }
    }

    /** Takes back a send that has failed. */
    public void withdraw(DedupeKey.Stamped key, V value) {
        Source source = sources.get(key.stamp().source());
        Delivery delivery = source == null ? null : source.deliveries.get(key.stamp().number());
        if (source != null
                && delivery != null
                && value.equals(sends.get(key.send()))
                && delivery.ids.remove(key.send())) {
            sends.remove(key.send());
            source.sends--;
            // Another delivery without sends would only repeat the fence of this one.
            Map.Entry<Long, Delivery> before = source.deliveries.lowerEntry(key.stamp().number());
            if (before != null && before.getValue().ids.isEmpty()) {
                source.deliveries.remove(before.getKey());
            }
        }
    }

    /** Returns the marks from which the sends with some values can be added again. */
    public List<StoredMark> marks(int queue, Predicate<V> stored) {
        List<StoredMark> marks = new ArrayList<>(sends.size());
        for (Source source : sources.values()) {
            for (Delivery delivery : source.deliveries.values()) {
                List<Ulid> ids =
                        delivery.ids.stream()
                                .filter(id -> stored.test(Objects.requireNonNull(sends.get(id))))
                                .toList();
                // The fence needs a mark even if its delivery has stored nothing.
                boolean fence = ids.isEmpty() && delivery.stamp.number() == source.number();
                for (Ulid id : fence ? List.of(noSend(delivery.stamp)) : ids) {
                    marks.add(new DedupeKey.Stamped(delivery.stamp, id).mark(queue));
                }
            }
        }
        return marks;
    }

    private static Ulid noSend(DeliveryStamp stamp) {
        return new Ulid(stamp.source(), stamp.number());
    }

    /** Forgets all sends, because the queue is gone. */
    public void clear() {
        sends.values().forEach(forgotten);
        sends.clear();
        sources.clear();
    }

    public int size() {
        return sends.size();
    }

    /** Returns the number of sends that have given way to later ones since the last call. */
    public long takeDisplaced() {
        long count = displaced;
        displaced = 0;
        return count;
    }
}
