package io.mpreg.engine.rpc.workflow;

import io.mpreg.api.MpregException;
import io.mpreg.api.spi.WorkflowFunctions;
import io.mpreg.api.workflow.StopCause;
import io.mpreg.api.workflow.WorkflowState;
import io.mpreg.engine.rpc.history.Fact;
import io.mpreg.engine.rpc.history.FactRecord;
import io.mpreg.engine.rpc.history.Origin;
import io.mpreg.engine.rpc.history.Waits;
import io.mpreg.engine.rpc.spi.DurableSettings;
import io.mpreg.engine.time.Timers;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The stored results by the ids of their requests. A result goes when it expires, or when it is the
 * oldest of too many. It is <em>pinned</em> until the record of its request has gone, because
 * without the result that request would run again.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class ResultIndex {

    /** The approximate heap size of an entry without its id. */
    private static final int ENTRY_BYTES = 200;

    private static final Duration SWEEP_INTERVAL = Duration.ofMinutes(1);

    /** A stored result. */
    record Entry(
            String id,
            long ref,
            int size,
            long digest,
            Origin origin,
            WorkflowState state,
            @Nullable StopCause cause,
            long since,
            long endedAt) {}

    private final WorkflowStore store;
    private final DurableSettings settings;

    // Guarded by this.
    private final LinkedHashMap<String, Entry> entries = new LinkedHashMap<>();
    private final Set<String> pinned = new HashSet<>();

    /**
     * The receipts of the requests that another store may still have, which pin their results too.
     */
    private final Map<String, Long> receipts = new HashMap<>();

    private long bytes;
    private Timers.@Nullable Timer sweep;

    ResultIndex(WorkflowStore store) {
        this.store = store;
        this.settings = store.services.settings();
    }

    /** Adds a result, pinned. It replaces an earlier one of its id. */
    synchronized void add(String id, long since, Fact.End end, long ref, int size) {
        if (store.isClosed()) {
            return;
        }
        Entry earlier = entries.remove(id);
        if (earlier != null) {
            discard(earlier);
        }
        entries.put(
                id,
                new Entry(
                        id,
                        ref,
                        size,
                        WorkflowHandle.shortDigest(end.digest()),
                        store.origin(
                                new Origin(end.owner(), end.functions(), end.kind().orElse(""))),
                        end.state(),
                        end.cause().orElse(null),
                        since,
                        end.at()));
        pinned.add(id);
        bytes += size;
        store.services.memory().add((long) ENTRY_BYTES + id.length());
    }

    /** Lets a result go in its turn. */
    synchronized void unpin(String id) {
        pinned.remove(id);
        Optional.ofNullable(entries.get(id))
                .filter(entry -> WorkflowFunctions.serves(entry.origin.kind()) && !isPinned(id))
                .ifPresent(this::remove);
        trim();
    }

    /** Lets all results go in their turn, but for those of some requests. */
    synchronized void pinOnly(Set<String> ids) {
        pinned.retainAll(ids);
        trim();
    }

    synchronized boolean isPinned(String id) {
        return pinned.contains(id) || receipts.containsKey(id);
    }

    /** Keeps the present or future result of a request until {@link #release}. */
    synchronized void retain(String id, long receipt) {
        Optional.ofNullable(receipts.put(id, receipt)).ifPresent(store::discard);
    }

    synchronized Optional<Long> receipt(String id) {
        return Optional.ofNullable(receipts.get(id));
    }

    /** Removes a request's receipt; the future completes when that is durable. */
    synchronized CompletableFuture<?> release(String id) {
        Long receipt = receipts.remove(id);
        return receipt == null
                ? CompletableFuture.completedFuture(true)
                : store.records.remove(receipt);
    }

    synchronized long bytes() {
        return bytes;
    }

    /** Returns whether a further result would displace none. */
    synchronized boolean hasRoom(int size) {
        return entries.size() < settings.maxResults() && bytes + size <= store.records.capacity();
    }

    /** Removes a result that another store has. */
    synchronized void remove(Entry moved) {
        if (entries.remove(moved.id, moved)) {
            discard(moved);
        }
    }

    private long expiry(Entry entry) {
        return Waits.after(entry.endedAt, settings.resultTime());
    }

    synchronized long lastExpiry() {
        return entries.values().stream().mapToLong(this::expiry).max().orElse(0);
    }

    private void trim() {
        long now = store.now();
        for (Iterator<Entry> oldest = entries.values().iterator(); oldest.hasNext(); ) {
            Entry entry = oldest.next();
            boolean expired = expiry(entry) <= now;
            int spare = entries.size() - pinned.size();
            // The newest result stays, however large it is.
            if (!expired
                    && spare <= settings.maxResults()
                    && (bytes <= store.records.capacity() || spare <= 1)) {
                sweepAfter(Duration.ofMillis(expiry(entry) - now));
                return;
            }
            if (!isPinned(entry.id)) {
                oldest.remove();
                discard(entry);
                store.services.counts().droppedResults.add(expired ? 0 : 1);
            }
        }
    }

    private void sweepAfter(Duration delay) {
        if (sweep == null && !store.isClosed()) {
            sweep =
                    store.later(
                            delay.compareTo(SWEEP_INTERVAL) < 0 ? SWEEP_INTERVAL : delay,
                            this::sweep);
        }
    }

    private synchronized void sweep() {
        sweep = null;
        trim();
    }

    private void discard(Entry gone) {
        forget(gone);
        store.discard(gone.ref);
    }

    private void forget(Entry gone) {
        bytes -= gone.size;
        store.services.memory().release((long) ENTRY_BYTES + gone.id.length());
    }

    synchronized Optional<Entry> find(String id) {
        Entry entry = entries.get(id);
        return entry != null && isKept(entry, store.now()) ? Optional.of(entry) : Optional.empty();
    }

    private boolean isKept(Entry entry, long now) {
        return expiry(entry) > now || isPinned(entry.id);
    }

    synchronized List<Entry> all() {
        long now = store.now();
        return entries.values().stream().filter(entry -> isKept(entry, now)).toList();
    }

    /** Reads the record of a result; empty if the result has gone meanwhile. */
    Optional<FactRecord> read(Entry entry) {
        try {
            return Optional.of(store.fact(entry.ref))
                    .filter(record -> record.requestId().equals(entry.id));
        } catch (MpregException e) {
            if (store.isClosed() || find(entry.id).equals(Optional.of(entry))) {
                throw e;
            }
            return Optional.empty();
        }
    }

    /** Frees the heap; the results stay in storage. */
    synchronized void close() {
        Timers.cancel(sweep);
        entries.values().forEach(this::forget);
        entries.clear();
        pinned.clear();
    }
}
