package io.mpreg.engine.queue.state;

import io.mpreg.api.Guarantee;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.Dedupe;
import io.mpreg.api.queue.Durability;
import io.mpreg.api.queue.QueueSettings;
import io.mpreg.api.queue.SendReceipt;
import io.mpreg.engine.queue.spi.ContentFingerprint;
import io.mpreg.engine.queue.spi.DedupeKey;
import io.mpreg.engine.queue.spi.DeliveryTerms;
import io.mpreg.engine.queue.spi.MessageContent;
import io.mpreg.engine.queue.spi.StoredMark;
import io.mpreg.engine.queue.spi.UnsettledSends;
import io.mpreg.engine.time.Deadlines;
import io.mpreg.engine.time.MessageSeries;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The deduplication keys of a queue. Guarded by the queue's lock.
 *
 * <p>The keys of an EXACTLY_ONCE message are pinned while it is in the queue, unless that is a
 * stream. Other keys last for the window, unless their message is discarded; beyond {@link
 * #MAX_KEYS} of them the oldest go first. The messages of a {@link MessageSeries} have one key,
 * which follows the rules of {@link SeriesKeys}.
 */
public final class Deduplication {

    /** The maximum number of keys that are not pinned. */
    public static final int MAX_KEYS = StoredMark.MAX_PER_QUEUE;

    private volatile Dedupe dedupe;
    private long window;
    private final Map<DedupeKey, Mark> recent = new LinkedHashMap<>(0);
    private final Map<DedupeKey, FirstSend> pinned = new HashMap<>(0);

    /** The fingerprints by message id, since a copy has no field for one. */
    private final Map<Ulid, DedupeKey> prints = new HashMap<>(0);

    /** Null until the queue gets a message of a series. */
    private @Nullable SeriesKeys series;

    private @Nullable MergeReceipts receipts;

    /** Null until the queue gets a stamped send. */
    private @Nullable UnsettledSends<FirstSend> stamped;

    public Deduplication(QueueSettings settings) {
        this.dedupe = settings.dedupe();
        this.window = Deadlines.millis(settings.dedupeWindow());
    }

    public void configure(QueueSettings settings) {
        dedupe = settings.dedupe();
        window = Deadlines.millis(settings.dedupeWindow());
    }

    private SeriesKeys series() {
        if (series == null) {
            series = new SeriesKeys();
        }
        return series;
    }

    public UnsettledSends<FirstSend> stamped() {
        if (stamped == null) {
            stamped = new UnsettledSends<>(settled -> {});
        }
        return stamped;
    }

    /** Returns the marks of the stamped sends that are stored. */
    List<StoredMark> stampedMarks(int queue) {
        return stamped == null ? List.of() : stamped.marks(queue, FirstSend::isStored);
    }

    public MergeReceipts receipts() {
        if (receipts == null) {
            receipts = new MergeReceipts();
        }
        return receipts;
    }

    /** Returns whether a message with these terms has any keys. */
    public boolean givesKeys(DeliveryTerms terms) {
        return dedupe != Dedupe.OFF || terms.guarantee() == Guarantee.EXACTLY_ONCE;
    }

    /** Returns the keys of a message. A match on any of them makes it a duplicate. */
    public List<DedupeKey> keys(DeliveryTerms terms, Ulid id, MessageContent content) {
        if (dedupe == Dedupe.FINGERPRINT) {
            return keys(terms, id, ContentFingerprint.of(content));
        }
        return keys(terms, id, (DedupeKey) null);
    }

    private List<DedupeKey> keys(DeliveryTerms terms, Ulid id, @Nullable DedupeKey print) {
        boolean exact = terms.guarantee() == Guarantee.EXACTLY_ONCE;
        if (!exact && dedupe == Dedupe.OFF) {
            return List.of();
        }
        DedupeKey place = terms.seriesKey(id);
        if (place != null) {
            return List.of(place);
        }
        List<DedupeKey> keys = new ArrayList<>(2);
        if (print != null) {
            keys.add(print);
        }
        if (exact) {
            keys.add(new DedupeKey.MessageId(id));
        }
        if (dedupe == Dedupe.ID || (exact && terms.dedupeId().isPresent())) {
            keys.add(terms.givenKey(id));
        }
        return keys;
    }

    /** Returns the keys that are pinned while the message is in the queue. */
    public List<DedupeKey> lasting(DeliveryTerms terms, Ulid id) {
        return terms.guarantee() == Guarantee.EXACTLY_ONCE
                ? keys(terms, id, (DedupeKey) null)
                : List.of();
    }

    /** Returns the earlier send with one of the keys, if any. */
    public @Nullable FirstSend find(List<DedupeKey> keys, long now) {
        forget(now);
        for (DedupeKey key : keys) {
            if (key instanceof DedupeKey.InSeries place) {
                return series().find(place);
            }
            FirstSend held =
                    key instanceof DedupeKey.Stamped send
                            ? stamped().find(send.send())
                            : pinned.get(key);
            if (held != null) {
                return held;
            }
            Mark mark = recent.get(key);
            if (mark != null && mark.until > now) {
                return mark.first;
            }
        }
        return null;
    }

    /**
     * Returns whether a key is known, or would be if it had been added within the last
     * milliseconds.
     */
    public boolean canTell(DedupeKey key, long ageMs, long now) {
        if (find(List.of(key), now) != null) {
            return true;
        }
        // The absence of a key proves that no send with it arrived within this span. Normally the
        // span is the deduplication window. Near MAX_KEYS the oldest keys may have been dropped, so
        // the span is only the age of the oldest key left. That applies from half the limit on,
        // because the store has the same limit and may count a key twice.
        long span =
                recent.size() < MAX_KEYS / 2
                        ? window
                        : window - (recent.values().iterator().next().until - now);
        // The sender measured ageMs before its request travelled here, so the real age is higher.
        // Keep a tenth of the span as a margin.
        return ageMs < span / 10 * 9;
    }

    /** Returns whether the latest send of a series is among its first since the queue opened. */
    public boolean isAmongFirst(DedupeKey.InSeries place) {
        return series().isAmongFirst(place);
    }

    /** Returns whether a message from another part of the queue has been in this part too. */
    public boolean hasHad(DeliveryTerms terms, Ulid id, long now) {
        DedupeKey.InSeries place = terms.seriesKey(id);
        // The ids of a MessageSeries rise, so normally any id up to the highest one seen is a
        // duplicate. That does not hold when two queues of one name are merged: a lower id may have
        // gone only to the other queue. So look for exactly this id.
        return place != null ? series().hasHad(place) : find(lasting(terms, id), now) != null;
    }

    /**
     * Registers the keys of a send for the window.
     *
     * @param lasting the subset to pin until the message is released
     */
    public void add(List<DedupeKey> keys, List<DedupeKey> lasting, FirstSend first, long now) {

        for (DedupeKey key : keys) {
            if (key instanceof DedupeKey.InSeries place) {
                series().add(place, first, !lasting.isEmpty());
            } else if (key instanceof DedupeKey.Stamped send) {
                stamped().add(send, first);
            } else if (lasting.contains(key)) {
                // A pinned key blocks duplicates for as long as its message is in the queue. A dead
                // letter gives up its keys, and pins them again when it is redriven. If another
                // message has pinned this key meanwhile, that message keeps it.
                pinned.putIfAbsent(key, first);
            } else {
                add(key, first, Deadlines.after(now, window), now);
            }
        }
    }

    /** Registers a key until a monotonic time, at most for the window. */
    public void add(DedupeKey key, FirstSend first, long until, long now) {
        if (key instanceof DedupeKey.InSeries place) {
            series().end(place);
            return;
        }
        if (key instanceof DedupeKey.Stamped send) {
            stamped().add(send, first);
            return;
        }
        Mark before = recent.remove(key);
        if (before != null) {
            prints.remove(before.first.id(), key);
        }
        recent.put(key, new Mark(first, Math.min(until, Deadlines.after(now, window))));
        if (key.kind() == DedupeKey.Kind.FINGERPRINT) {
            prints.put(first.id(), key);
        }
        forget(now);
    }

    /** Unpins the keys of an acknowledged message and starts their window. */
    public void release(DeliveryTerms terms, Ulid id, long now) {
        if (endsInSeries(terms, id)) {
            return;
        }
        for (DedupeKey key : pinnable(terms, id)) {
            if (unpin(key, id)) {
                add(key, FirstSend.known(id), Deadlines.after(now, window), now);
            }
        }
    }

    /** Unpins the keys of a message that has ended without an acknowledgement. */
    public void remove(DeliveryTerms terms, Ulid id) {
        if (!endsInSeries(terms, id)) {
            pinnable(terms, id).forEach(key -> unpin(key, id));
        }
    }

    private boolean endsInSeries(DeliveryTerms terms, Ulid id) {
        DedupeKey.InSeries place = terms.seriesKey(id);
        if (place != null) {
            series().end(place);
        }
        return place != null;
    }

    /** Removes the unpinned keys of a discarded message, so that it can be sent again. */
    public void forget(DeliveryTerms terms, Ulid id) {
        if (!recent.isEmpty()) {
            windowed(terms, id).forEach(key -> removeRecent(key, id));
        }
    }

    /** Returns the keys that any mode gives a message for the window. */
    public List<DedupeKey> windowed(DeliveryTerms terms, Ulid id) {
        DedupeKey given = terms.givenKey(id);
        DedupeKey print = prints.get(id);
        return print == null ? List.of(given) : List.of(given, print);
    }

    private void removeRecent(DedupeKey key, Ulid id) {
        Mark mark = recent.get(key);
        if (mark != null && mark.first.id().equals(id)) {
            recent.remove(key);
            prints.remove(id, key);
        }
    }

    /*
     * Returns every deduplication key that the message may have pinned, that is, reserved for as
     * long as it is in the queue. The deduplication mode may have changed since the send, so the
     * keys of all modes are returned.
     */
    private static List<DedupeKey> pinnable(DeliveryTerms terms, Ulid id) {
        return terms.guarantee() == Guarantee.EXACTLY_ONCE
                ? List.of(new DedupeKey.MessageId(id), terms.givenKey(id))
                : List.of();
    }

    private boolean unpin(DedupeKey key, Ulid id) {
        FirstSend held = pinned.get(key);
        return held != null && held.id().equals(id) && pinned.remove(key, held);
    }

    /** Removes the keys of a failed send. */
    public void remove(List<DedupeKey> keys, FirstSend first) {
        for (DedupeKey key : keys) {
            if (key instanceof DedupeKey.InSeries place) {
                series().withdraw(place, first);
            } else if (key instanceof DedupeKey.Stamped send) {
                stamped().withdraw(send, first);
            }
            unpin(key, first.id());
            removeRecent(key, first.id());
        }
    }

    /**
     * Returns the marks that keep the keys of a finished message across a restart.
     *
     * @param queue the queue number
     * @param now the monotonic time
     * @param millis the same moment in milliseconds since 1970
     */
    public List<StoredMark> marks(int queue, DeliveryTerms terms, Ulid id, long now, long millis) {

        DedupeKey.InSeries place = terms.seriesKey(id);
        if (place != null) {
            return place.leavesMark() ? List.of(StoredMark.ofSeries(queue, id)) : List.of();
        }
        List<StoredMark> marks = new ArrayList<>(2);
        for (DedupeKey key : keys(terms, id, prints.get(id))) {
            Mark mark = recent.get(key);
            if (mark != null && mark.first.id().equals(id) && mark.until > now) {
                marks.add(mark.stored(queue, key, now, millis));
            }
        }
        return marks;
    }

    /** Returns a mark for each key whose window is open, the oldest first. */
    public List<StoredMark> openMarks(int queue, long now, long millis) {
        forget(now);
        List<StoredMark> marks = new ArrayList<>(recent.size());
        recent.forEach((key, mark) -> marks.add(mark.stored(queue, key, now, millis)));
        if (series != null) {
            marks.addAll(series.marks(queue));
        }
        return marks;
    }

    private void forget(long now) {
        Iterator<Map.Entry<DedupeKey, Mark>> marks = recent.entrySet().iterator();
        while (marks.hasNext()) {
            Map.Entry<DedupeKey, Mark> oldest = marks.next();
            if (recent.size() <= MAX_KEYS && oldest.getValue().until > now) {
                return;
            }
            marks.remove();
            prints.remove(oldest.getValue().first.id(), oldest.getKey());
        }
    }

    private record Mark(FirstSend first, long until) {
        StoredMark stored(int queue, DedupeKey key, long now, long millis) {
            long left = Deadlines.after(until, -now);
            return new StoredMark(queue, key, first.id(), Deadlines.after(millis, left));
        }
    }

    /** The send that first used a key. Its duplicates wait for its outcome. */
    public record FirstSend(Ulid id, CompletableFuture<SendReceipt> outcome) {
        boolean isStored() {
            return outcome.isDone() && !outcome.isCompletedExceptionally();
        }

        /** Returns a send that has already succeeded. */
        public static FirstSend known(Ulid id) {
            return new FirstSend(
                    id,
                    CompletableFuture.completedFuture(
                            new SendReceipt(id, id.toString(), false, Durability.DISK)));
        }
    }
}
