package io.mpreg.jcache.entry;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.Value;
import io.mpreg.api.cache.CacheClient;
import io.mpreg.api.cache.CacheEntry;
import io.mpreg.api.cache.ChangeResult;
import io.mpreg.api.cache.EntryChange;
import io.mpreg.api.cache.PutOptions;
import io.mpreg.api.cache.RegionSpec;
import io.mpreg.api.cache.ScanPage;
import io.mpreg.jcache.link.RegionLink;
import io.mpreg.jcache.link.Warnings;
import io.mpreg.jcache.turn.Claim;
import io.mpreg.jcache.turn.Turns;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The changes of a node that has started and not yet joined its cluster. A server may open the
 * cluster's port only once its applications run, so their puts, removals and loads cannot wait for
 * an agreement. They go to the node's own copy, and their keys are noted.
 *
 * <p>The cluster's entry wins when the copies merge, although it may be older. Nobody can tell
 * which is, so after the join each noted key is removed everywhere unless the cluster has the value
 * that was put. After a {@code clear}, or beyond the limit of notes, all other keys are removed
 * too.
 *
 * <p><b>Threads.</b> Thread-safe; the caller has the turn at a key.
 */
final class EarlyChanges implements AutoCloseable {
    private static final int MAX_KEYS = 100_000;
    private static final Duration POLL = Duration.ofMillis(100);

    private final RegionLink link;
    private final Turns turns;
    private final Warnings overflows;
    private final Map<String, Note> notes = new ConcurrentHashMap<>();
    private final AtomicBoolean watching = new AtomicBoolean();

    /** Whether the cluster's entries without a note are to go too. */
    private volatile boolean sweeps;

    /**
     * An early change.
     *
     * @param checksum that of the written payload; null for a removal
     * @param loaded whether the value is a loader's, which says nothing against the cluster's, and
     *     may have missed a removal
     */
    private record Note(@Nullable Long checksum, boolean loaded) {}

    EarlyChanges(RegionLink link, Turns turns, String cache) {
        this.link = link;
        this.turns = turns;
        this.overflows =
                new Warnings(
                        ErrorCode.LIMIT_REACHED,
                        cache,
                        "its other entries will be removed on all nodes");
    }

    /** Returns whether a change that does not depend on the entry is to be made here. */
    boolean areDue() {
        RegionSpec spec = link.spec();
        return spec.policy() != RegionSpec.Policy.NO_EVICTION
                && spec.mode() != RegionSpec.Mode.LOCAL
                && link.node().isJoining();
    }

    /** Makes a change in the node's copy, whatever its condition. */
    ChangeResult apply(CacheClient region, String name, EntryChange change, boolean loaded) {
        Optional<CacheEntry> found = region.entry(name);
        if (change.action() == EntryChange.Action.REMOVE) {
            region.remove(name);
            note(name, new Note(null, false));
        } else if (change.value() instanceof Payload payload) {
            Optional<Duration> lifetime =
                    found.isEmpty() || change.renews()
                            ? change.createdLifetime()
                            : change.updatedLifetime().or(() -> Optional.of(lifeLeft(found.get())));
            region.put(
                    name,
                    payload,
                    lifetime.map(PutOptions.NONE::timeToLive).orElse(PutOptions.NONE));
            note(name, new Note(checksum(payload), loaded));
        }
        return new ChangeResult(true, found.map(CacheEntry::value));
    }

    /** Removes all entries, now in the node's copy and everywhere once that is possible. */
    void clear(CacheClient region) {
        if (areDue()) {
            notes.clear();
            sweeps = true;
            watch();
        }
        region.clear();
        region.awaitPeers();
    }

    private static Duration lifeLeft(CacheEntry entry) {
        return entry.metadata().timeLeft().map(left -> left.plusMillis(1)).orElse(Duration.ZERO);
    }

    private void note(String name, Note note) {
        if (notes.size() < MAX_KEYS || notes.containsKey(name)) {
            // A load does not take back an earlier change.
            notes.merge(
                    name,
                    note,
                    (before, next) -> next.loaded && !before.loaded ? new Note(null, false) : next);
        } else {
            sweeps = true;
            overflows.add(
                    "more than "
                            + MAX_KEYS
                            + " keys were changed before this node joined its cluster");
        }
        watch();
    }

    private static long checksum(Payload payload) {
        CRC32C crc = new CRC32C();
        crc.update(payload.bytes());
        return crc.getValue() << 32 | Integer.toUnsignedLong(payload.hashCode());
    }

    private void watch() {
        if (watching.compareAndSet(false, true)) {
            link.node().after(POLL, this::poll);
        }
    }

    private void poll() {
        try {
            settleAll();
        } catch (MpregException | IllegalStateException notYet) {
            // The notes stay for the next attempt.
        } finally {
            watching.set(false);
            if (!isSettled()) {
                watch();
            }
        }
    }

    boolean isSettled() {
        return notes.isEmpty() && !sweeps;
    }

    private void settleAll() {
        if (link.node().isJoining()) {
            return;
        }
        CacheClient region = link.region();
        sweep(region);
        for (String name : notes.keySet()) {
            Turns.Turn turn = turns.take(name);
            try (turn) {
                settle(region, name);
            }
        }
    }

    private synchronized void sweep(CacheClient region) {
        Optional<String> cursor = Optional.empty();
        while (sweeps) {
            ScanPage page = region.scan("#", EntryIterator.PAGE, cursor);
            region.removeAll(page.keys().stream().filter(this::isSwept).toList());
            cursor = page.cursor();
            sweeps = cursor.isPresent();
        }
    }

    private boolean isSwept(String name) {
        Note note = notes.get(name);
        return !Claim.isClaim(name) && (note == null || note.loaded);
    }

    /** Reconciles a key with the cluster, if it was changed early. */
    void settle(CacheClient region, String name) {
        if (sweeps && !link.node().isJoining()) {
            sweep(region);
        }
        Note note = notes.get(name);
        if (note == null) {
            return;
        }
        Payload agreed =
                region.apply(name, EntryChange.keep()).found().map(Value::payload).orElse(null);
        if (agreed != null && note.loaded == Objects.equals(note.checksum, checksum(agreed))) {
            region.apply(name, EntryChange.remove().ifEqual(agreed));
        }
        notes.remove(name, note);
    }

    /** Settles what is left if it can; otherwise that goes on while the manager is open. */
    @Override
    public void close() {
        if (!isSettled()) {
            poll();
        }
        if (!isSettled()) {
            System.getLogger("io.mpreg.jcache")
                    .log(
                            System.Logger.Level.WARNING,
                            "MPREG-1503: the cache of region ''{0}'' closes before its node has joined the cluster;"
                                    + " if its manager closes too, the other nodes keep the entries that it has replaced",
                            link.name());
        }
    }
}
