package io.mpreg.engine.rpc.workflow;

import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.spi.WorkflowFunctions;
import io.mpreg.api.workflow.WorkflowStatus;
import io.mpreg.engine.rpc.archive.ArchiveBlock;
import io.mpreg.engine.rpc.archive.EndedWorkflow;
import io.mpreg.engine.rpc.archive.ResultArchive;
import io.mpreg.engine.rpc.archive.Shares;
import io.mpreg.engine.rpc.history.Fact;
import io.mpreg.engine.rpc.history.FactRecord;
import io.mpreg.engine.rpc.history.Origin;
import io.mpreg.engine.rpc.spi.DurableSettings;
import io.mpreg.engine.time.Timers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The ended workflows by their ids, until they expire. The latest have a record and an entry each,
 * and the others go to the {@link ResultArchive}. An entry is <em>pinned</em> until the record of
 * its request has gone, because without the result that workflow would run again.
 *
 * <p><b>Threads.</b> Thread-safe. A look-up may read storage.
 */
final class ResultIndex {
    /** The approximate heap size of an entry without its id, and that of a signal in it. */
    private static final int ENTRY_BYTES = 224;

    private static final int SIGNAL_BYTES = 64;

    /** The part of the limit of entries that gathers beyond it for one block. */
    private static final int BATCH_PART = 40;

    /** The size of the results that are read for the archive at a time. */
    private static final int ROUND_BYTES = 8 << 20;

    private static final Duration SWEEP_INTERVAL = Duration.ofMinutes(1);

    private record Entry(EndedWorkflow workflow, long ref, int size) {
        long heap() {
            long heap =
                    (long) ENTRY_BYTES
                            + workflow.id().length()
                            + WorkflowHandle.heapOf(workflow.carried());
            for (String signal : workflow.signals()) {
                heap += SIGNAL_BYTES + signal.length();
            }
            return heap;
        }
    }

    final ResultArchive archive;

    /** The sizes of the entries' records. */
    final Shares bytes = new Shares();

    private final WorkflowStore store;
    private final DurableSettings settings;
    private final Predicate<String> isOpen;

    // Guarded by this.
    private final LinkedHashMap<String, Entry> entries = new LinkedHashMap<>();
    private final Set<String> pinned = new HashSet<>();

    /**
     * The receipts of the requests that another store may still have, which pin their results too.
     */
    private final Map<String, Long> receipts = new HashMap<>();

    private boolean archiving;
    private Timers.@Nullable Timer sweep;

    /**
     * Creates an empty index.
     *
     * @param isOpen tells the ids of open workflows, which hide any that a restore has brought into
     *     the archive
     */
    ResultIndex(WorkflowStore store, Predicate<String> isOpen) {
        this.store = store;
        this.settings = store.services.settings();
        this.isOpen = isOpen;
        this.archive =
                new ResultArchive(
                        store.records,
                        settings,
                        store.services.memory(),
                        store::now,
                        store.services.host().ulids()::next,
                        store.services.counts()::idsDropped);
    }

    private EndedWorkflow summary(String id, long since, Fact.End end) {
        List<String> signals = new ArrayList<>(end.signals());
        for (WorkflowStatus.Step step : end.steps()) {
            for (WorkflowStatus.Wait wait : step.waits()) {
                wait.messageId()
                        .filter(any -> wait.signal())
                        .ifPresent(
                                signal -> signals.add(EndedWorkflow.signal(wait.name(), signal)));
            }
        }
        return new EndedWorkflow(
                id,
                WorkflowHandle.shortDigest(end.digest()),
                store.origin(new Origin(end.owner(), end.functions(), end.kind().orElse(""))),
                end.state(),
                end.cause(),
                since,
                end.at(),
                end.keepResult(),
                List.copyOf(signals),
                end.carried());
    }

    /** Adds a result, pinned. It replaces an earlier one of its id. */
    synchronized void add(String id, long since, Fact.End end, long ref, int size) {
        if (store.isClosed()) {
            return;
        }
        Optional.ofNullable(entries.get(id)).ifPresent(this::discard);
        Entry added = new Entry(summary(id, since, end), ref, size);
        entries.put(id, added);
        pinned.add(id);
        bytes.add(added.workflow.origin().share(), size);
        store.services.memory().add(added.heap());
    }

    /**
     * Stores the result of another store without displacing any; yields false if there is no room.
     */
    CompletableFuture<Boolean> adopt(String id, long since, Fact.End end, Payload record) {
        if (hasRoom(record.size())) {
            return store.append(record)
                    .thenApplyAsync(
                            ref -> {
                                add(id, since, end, ref, record.size());
                                unpin(id);
                                return true;
                            },
                            store::onWorker);
        }
        EndedWorkflow workflow = summary(id, since, end);
        return archive.isFull(workflow.origin().share())
                ? CompletableFuture.completedFuture(false)
                : archive.store(List.of(new ArchiveBlock.Item(workflow, Optional.of(record))))
                        .thenRunAsync(this::trim, store::onWorker)
                        .thenApply(stored -> true);
    }

    /**
     * Stores the block of another store, unless it is here already; yields false if there is no
     * room.
     */
    CompletableFuture<Boolean> adopt(ArchiveBlock block) {
        boolean known = archive.has(block.id());
        return known || archive.isFull(block.group().share())
                ? CompletableFuture.completedFuture(known)
                : archive.store(block)
                        .thenRunAsync(this::trim, store::onWorker)
                        .thenApply(stored -> true);
    }

    /** Lets a result go in its turn. */
    synchronized void unpin(String id) {
        pinned.remove(id);
        Optional.ofNullable(entries.get(id))
                .filter(
                        entry ->
                                WorkflowFunctions.serves(entry.workflow.origin().kind())
                                        && !isPinned(id))
                .ifPresent(this::discard);
        trim();
    }

    /** Lets all results go in their turn, but for those of some requests. */
    synchronized void pinOnly(Set<String> ids) {
        pinned.retainAll(ids);
        sweep();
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

    private synchronized boolean hasRoom(int size) {
        return entries.size() < settings.maxResults()
                && bytes.total() + size <= store.records.capacity();
    }

    /** Removes a result that another store has. */
    synchronized void remove(EndedWorkflow moved) {
        entry(moved.id()).filter(entry -> entry.workflow.equals(moved)).ifPresent(this::discard);
    }

    synchronized long lastExpiry() {
        return entries.values().stream()
                .mapToLong(entry -> entry.workflow.expiry(settings))
                .reduce(archive.lastExpiry(), Math::max);
    }

    private synchronized void trim() {
        if (store.isClosed()) {
            return;
        }
        if (sweep == null && !(entries.isEmpty() && archive.isEmpty())) {
            sweep =
                    store.services
                            .timers()
                            .upkeep(SWEEP_INTERVAL, () -> store.onWorker(this::sweep));
        }
        int batch = Math.min(ResultArchive.BLOCK_ITEMS - 1, settings.maxResults() / BATCH_PART);
        if (!archiving
                && (entries.size() - pinned.size() - batch > settings.maxResults()
                        || bytes.total() > store.records.capacity())) {
            List<Entry> surplus = surplus();
            if (!surplus.isEmpty()) {
                archiving = true;
                // Not before the node is assembled, so that its own store has been recovered.
                var unused =
                        store.services
                                .peers()
                                .thenComposeAsync(any -> moveToArchive(surplus), store::onWorker)
                                .whenCompleteAsync(
                                        (stored, failure) -> archived(surplus, failure == null),
                                        store::onWorker);
            }
        }
    }

    private List<Entry> surplus() {
        List<Entry> oldest = new ArrayList<>();
        int spare = entries.size() - pinned.size();
        long freed = 0;
        for (Entry entry : entries.values()) {
            // The newest result stays, however large it is.
            if (freed >= ROUND_BYTES
                    || (spare <= settings.maxResults()
                            && (bytes.total() - freed <= store.records.capacity() || spare <= 1))) {
                break;
            }
            if (!isPinned(entry.workflow.id())) {
                oldest.add(entry);
                freed += entry.size;
                spare--;
            }
        }
        return oldest;
    }

    private CompletableFuture<?> moveToArchive(List<Entry> surplus) {
        return archive.store(
                surplus.stream()
                        .map(
                                entry ->
                                        new ArchiveBlock.Item(
                                                entry.workflow,
                                                entry.workflow.keepsResult()
                                                        ? record(entry)
                                                        : Optional.empty()))
                        .filter(item -> entry(item.workflow().id()).isPresent())
                        .toList());
    }

    /* After a failure the entries stay, and the next end or sweep tries again. */
    private synchronized void archived(List<Entry> surplus, boolean stored) {
        archiving = false;
        if (stored) {
            store.services
                    .counts()
                    .droppedResults
                    .add(
                            surplus.stream()
                                    .filter(
                                            entry ->
                                                    !entry.workflow.keepsResult()
                                                            && isKept(entry, store.now()))
                                    .count());
            surplus.forEach(this::discard);
            trim();
        }
    }

    private synchronized void sweep() {
        Timers.cancel(sweep);
        sweep = null;
        long now = store.now();
        entries.values().stream()
                .filter(entry -> !isKept(entry, now))
                .toList()
                .forEach(this::discard);
        archive.sweep();
        trim();
    }

    private void discard(Entry gone) {
        if (entries.remove(gone.workflow.id(), gone)) {
            forget(gone);
            store.discard(gone.ref);
        }
    }

    private void forget(Entry gone) {
        bytes.add(gone.workflow.origin().share(), -gone.size);
        store.services.memory().release(gone.heap());
    }

    /* An entry goes only after its workflow has entered the archive. */
    Optional<EndedWorkflow> find(String id) {
        return entry(id)
                .map(Entry::workflow)
                .or(() -> inArchive(id).map(ArchiveBlock.Item::workflow));
    }

    boolean isArchived(String endedId) {
        return entry(endedId).isEmpty();
    }

    private synchronized Optional<Entry> entry(String id) {
        return Optional.ofNullable(entries.get(id)).filter(entry -> isKept(entry, store.now()));
    }

    private Optional<ArchiveBlock.Item> inArchive(String id) {
        return isOpen.test(id) ? Optional.empty() : archive.find(id);
    }

    private boolean isKept(Entry entry, long now) {
        return entry.workflow.expiry(settings) > now || isPinned(entry.workflow.id());
    }

    /** Returns the workflows that are not in the archive. */
    synchronized List<EndedWorkflow> all() {
        long now = store.now();
        return entries.values().stream()
                .filter(entry -> isKept(entry, now))
                .map(Entry::workflow)
                .toList();
    }

    /** Reads the record of a result; empty if the result is dropped, or has gone meanwhile. */
    Optional<FactRecord> read(EndedWorkflow ended) {
        return entry(ended.id())
                .flatMap(this::record)
                .or(() -> inArchive(ended.id()).flatMap(ArchiveBlock.Item::end))
                .map(FactRecord::decode);
    }

    private Optional<Payload> record(Entry entry) {
        try {
            return Optional.of(store.records.read(entry.ref).payload())
                    .filter(any -> isPresent(entry));
        } catch (MpregException e) {
            if (isPresent(entry)) {
                throw e;
            }
            return Optional.empty();
        }
    }

    private synchronized boolean isPresent(Entry entry) {
        store.requireOpen();
        return entry.equals(entries.get(entry.workflow.id()));
    }

    /** Frees the heap; the results stay in storage. */
    synchronized void close() {
        Timers.cancel(sweep);
        entries.values().forEach(this::forget);
        entries.clear();
        pinned.clear();
        archive.close();
    }
}
