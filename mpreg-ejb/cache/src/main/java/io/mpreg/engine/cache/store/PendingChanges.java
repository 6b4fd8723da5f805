package io.mpreg.engine.cache.store;

import io.mpreg.api.Correlation;
import io.mpreg.api.Payload;
import io.mpreg.api.cache.EntryEvent;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The changes of entries that await their publication, in the order in which they happened. Nothing
 * is recorded for a region that nobody watches.
 *
 * <p>An entry ends once: by its successor or by its removal, whichever is reported first. An
 * eviction holds no key lock, so it may be reported during the write of its entry, and then follows
 * it.
 *
 * <p><b>Bounds.</b> An operation publishes its changes before it returns, or leaves them to the
 * thread that publishes. It waits for that thread while more than {@value #MAX_LEFT} are pending.
 *
 * <p><b>Threads.</b> Thread-safe. Its monitor comes after all other locks.
 */
public final class PendingChanges {
    private static final int MAX_LEFT = 1024;

    /** The longest wait for the publishing thread, which may need a lock of the waiting one. */
    private static final long PATIENCE_MS = 250;

    /** A change, and the correlation id under which it happened. */
    public record Change(
            RegionEntry.Owner region, EntryEvent event, Optional<String> correlation) {}

    private final Predicate<RegionEntry.Owner> watched;
    private final Runnable signal;
    private final Queue<Change> pending = new ConcurrentLinkedQueue<>();
    private final AtomicInteger size = new AtomicInteger();
    private final ReentrantLock publishing = new ReentrantLock();

    /** The entries that are being stored, each with the end that it has met meanwhile. */
    private final Map<RegionEntry, Optional<EntryEvent.Kind>> arriving = new HashMap<>();

    /**
     * Creates an empty queue.
     *
     * @param signal called after each addition
     */
    public PendingChanges(Predicate<RegionEntry.Owner> watched, Runnable signal) {
        this.watched = watched;
        this.signal = signal;
    }

    /** Returns whether the changes of a region have a receiver. */
    public boolean watches(RegionEntry.Owner region) {
        return watched.test(region);
    }

    /**
     * Stores an entry of a watched region and records that. The caller holds the key lock.
     *
     * @param repeats whether the write is no change if it replaces an equal value
     */
    public void put(EntryStore store, RegionEntry entry, boolean repeats) {
        RegionEntry before = store.peek(entry.key());
        Payload value = entry.value();
        Payload old = before == null ? null : before.value();
        synchronized (this) {
            arriving.put(entry, Optional.empty());
        }
        try {
            store.put(entry);
        } finally {
            synchronized (this) {
                Optional<EntryEvent.Kind> end = Objects.requireNonNull(arriving.remove(entry));
                if (before == null || !before.markEnded()) {
                    add(EntryEvent.Kind.CREATED, entry, null, value, true);
                } else if (!repeats || !Objects.equals(value, old)) {
                    add(EntryEvent.Kind.UPDATED, entry, old, value, true);
                }
                end.ifPresent(kind -> ended(entry, kind));
            }
        }
    }

    /** Records the end of an entry, unless that was done before. */
    public void ended(RegionEntry entry, EntryEvent.Kind kind) {
        if (watches(entry.owner())) {
            Payload old = entry.value();
            synchronized (this) {
                if (arriving.containsKey(entry)) {
                    arriving.put(entry, Optional.of(kind));
                } else if (entry.markEnded()) {
                    add(
                            kind,
                            entry,
                            old,
                            null,
                            kind == EntryEvent.Kind.REMOVED || kind == EntryEvent.Kind.INVALIDATED);
                }
            }
        }
    }

    private void add(
            EntryEvent.Kind kind,
            RegionEntry entry,
            @Nullable Payload old,
            @Nullable Payload value,
            boolean requested) {
        EntryEvent event =
                new EntryEvent(
                        kind,
                        entry.owner().name(),
                        entry.key(),
                        Optional.ofNullable(old),
                        Optional.ofNullable(value));
        pending.add(
                new Change(
                        entry.owner(),
                        event,
                        requested ? Correlation.current() : Optional.empty()));
        size.incrementAndGet();
        signal.run();
    }

    /**
     * Hands the pending changes to a publisher, one thread at a time. The caller holds no lock of
     * the cache.
     */
    public void publish(Consumer<Change> publisher) {
        // The holder looks again after unlocking, so a change that is left to it is not forgotten.
        while (!pending.isEmpty() && !publishing.isHeldByCurrentThread() && takeTurn()) {
            try {
                for (Change next = pending.poll(); next != null; next = pending.poll()) {
                    size.decrementAndGet();
                    publisher.accept(next);
                }
            } finally {
                publishing.unlock();
            }
        }
    }

    private boolean takeTurn() {
        try {
            return publishing.tryLock()
                    || (size.get() > MAX_LEFT
                            && publishing.tryLock(PATIENCE_MS, TimeUnit.MILLISECONDS));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
