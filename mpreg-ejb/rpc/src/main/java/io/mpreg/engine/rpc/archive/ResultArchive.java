package io.mpreg.engine.rpc.archive;

import io.mpreg.api.Headers;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregLimitException;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.edition.EditionOption;
import io.mpreg.concurrent.Futures;
import io.mpreg.engine.memory.MemoryAccount;
import io.mpreg.engine.queue.spi.client.RecordQueue;
import io.mpreg.engine.rpc.history.Fact;
import io.mpreg.engine.rpc.history.Waits;
import io.mpreg.engine.rpc.run.OpenRequests;
import io.mpreg.engine.rpc.spi.DurableSettings;
import io.mpreg.wire.text.LogText;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.function.ObjIntConsumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The {@link ArchiveBlock}s of one store. An unknown id costs no read. When a kind of workflow has
 * filled its {@link Shares share} of the heap or the disk, its oldest blocks go, unless they keep
 * results: then its new workflows are refused.
 *
 * <p><b>Threads.</b> Thread-safe. Methods without a future may read storage, and the others may
 * wait for room in it.
 */
public final class ResultArchive {
    /** The number of workflows in a full block. */
    public static final int BLOCK_ITEMS = 256;

    private static final int BLOCK_BYTES = 256 << 10;

    /** The approximate size of an item without its id and its result. */
    private static final int ITEM_BYTES = 128;

    /** The heap of an id, with the spare room of the index and its hash for the other nodes. */
    private static final int ID_HEAP = 16;

    private static final int BLOCK_HEAP = 320;
    private static final int HEAP_PART = 4;
    private static final int JOURNAL_PART = 8;

    /**
     * The number of the ids of removed blocks at which the index is cleaned before the next sweep.
     */
    private static final int MAX_STALE = 65_536;

    /** Much longer than a question for an id is under way. */
    private static final long FOLLOWED_MS = 60_000;

    private record Stored(
            int number,
            ArchiveBlock.Group group,
            String id,
            long ref,
            int size,
            int count,
            long expiry) {
        long heap() {
            return BLOCK_HEAP + (long) count * ID_HEAP;
        }
    }

    private final RecordQueue records;
    private final DurableSettings settings;
    private final MemoryAccount memory;
    private final LongSupplier clock;
    private final Supplier<Ulid> ids;
    private final ObjIntConsumer<String> dropped;
    private final Shares heap = new Shares();
    private final Shares disk = new Shares();

    // Guarded by this.
    private final Map<Integer, Stored> blocks = new LinkedHashMap<>();
    private final Map<String, Stored> byId = new HashMap<>();
    private final Map<Integer, Fact.Departure> left = new HashMap<>();
    private final BlockIndex index = new BlockIndex();
    private int nextNumber;
    private long stale;
    private boolean closed;

    /**
     * Creates an empty archive.
     *
     * @param dropped gets the share and the number of the ids that go before their time
     */
    public ResultArchive(
            RecordQueue records,
            DurableSettings settings,
            MemoryAccount memory,
            LongSupplier clock,
            Supplier<Ulid> ids,
            ObjIntConsumer<String> dropped) {
        this.records = records;
        this.settings = settings;
        this.memory = memory;
        this.clock = clock;
        this.ids = ids;
        this.dropped = dropped;
    }

    /** Stores some workflows, whatever the limits. They are found once the future completes. */
    public CompletableFuture<?> store(List<ArchiveBlock.Item> items) {
        return Futures.forAll(
                items.stream()
                        .collect(
                                Collectors.groupingBy(
                                        one -> ArchiveBlock.Group.of(one.workflow()),
                                        LinkedHashMap::new,
                                        Collectors.toList()))
                        .values(),
                this::storeGroup);
    }

    private CompletableFuture<?> storeGroup(List<ArchiveBlock.Item> items) {
        long size =
                items.stream()
                        .mapToLong(
                                one ->
                                        (long) ITEM_BYTES
                                                + one.workflow().id().length()
                                                + one.end().map(Payload::size).orElse(0))
                        .sum();
        if (items.size() == 1 || (items.size() <= BLOCK_ITEMS && size <= BLOCK_BYTES)) {
            ArchiveBlock block = ArchiveBlock.of(ids.get(), items);
            if (items.size() == 1 || block.encode().size() <= records.maxBytes()) {
                return store(block);
            }
        }
        int half = items.size() / 2;
        return CompletableFuture.allOf(
                storeGroup(items.subList(0, half)), storeGroup(items.subList(half, items.size())));
    }

    /** Stores a block, whatever the limits. */
    public CompletableFuture<?> store(ArchiveBlock block) {
        Payload record = block.encode();
        return records.append(new RecordQueue.Item(ids.get(), Headers.NONE, record))
                .thenAccept(ref -> add(block, ref, record.size()));
    }

    /** Takes a block that is stored. */
    public synchronized void add(ArchiveBlock block, long ref, int size) {
        if (closed) {
            return;
        }
        Optional.ofNullable(byId.get(block.id())).ifPresent(this::remove);
        String share = block.group().share();
        Stored added =
                new Stored(
                        nextNumber++,
                        block.group(),
                        block.id(),
                        ref,
                        size,
                        block.hashes().size(),
                        Waits.after(
                                block.lastEnd() + block.shift(),
                                settings.resultTime(block.group().keptFailures())));
        blocks.put(added.number, added);
        byId.put(added.id, added);
        block.hashes().forEach(hash -> index.add(hash, added.number));
        heap.add(share, added.heap());
        disk.add(share, size);
        memory.add(added.heap());
        makeRoom(share);
    }

    private void makeRoom(String share) {
        while (isFull(share)) {
            Stored oldest =
                    blocks.values().stream()
                            .filter(
                                    one ->
                                            !one.group.keepsResults()
                                                    && one.group.share().equals(share))
                            .findFirst()
                            .orElse(null);
            if (oldest == null) {
                break;
            }
            remove(oldest);
            if (oldest.expiry > clock.getAsLong()) {
                dropped.accept(share, oldest.count);
            }
        }
        if (stale > MAX_STALE) {
            sweep();
        }
    }

    public boolean isFull(String share) {
        return isHeapFull(share) || disk.charge(share) > diskLimit();
    }

    private boolean isHeapFull(String share) {
        return heap.charge(share) > memory.ceiling() / HEAP_PART;
    }

    private long diskLimit() {
        return Math.min(records.capacity(), records.journalBytes() / JOURNAL_PART);
    }

    /** Refuses a further workflow that keeps its result, if its kind has no room for that. */
    public void requireRoom(String share) {
        if (isFull(share)) {
            boolean onHeap = isHeapFull(share);
            throw MpregLimitException.of(
                    "the results of the workflows '%s' fill their room (%s); raise that, shorten mpreg.rpc.durable-result-time, or set %s=false"
                            .formatted(
                                    LogText.of(share),
                                    onHeap
                                            ? "a quarter of mpreg.node.memory"
                                            : "mpreg.queue.max-bytes, or an eighth of mpreg.journal.max-bytes or of the disk",
                                    EditionOption.KEEP_RESULTS.key()),
                    onHeap ? memory.ceiling() / HEAP_PART : diskLimit());
        }
    }

    private void remove(Stored gone) {
        blocks.remove(gone.number);
        byId.remove(gone.id);
        stale += gone.count;
        heap.add(gone.group.share(), -gone.heap());
        disk.add(gone.group.share(), -gone.size);
        memory.release(gone.heap());
        // If that fails, the block is back after the next start, and goes again.
        var unused = records.remove(gone.ref);
    }

    /** Returns the workflow of an id, unless its time is over. */
    public Optional<ArchiveBlock.Item> find(String id) {
        for (Stored candidate : candidates(id)) {
            Optional<ArchiveBlock.Item> found =
                    read(candidate.id).stream()
                            .flatMap(record -> ArchiveBlock.decode(record).items().stream())
                            .filter(
                                    one ->
                                            one.workflow().id().equals(id)
                                                    && one.workflow().expiry(settings)
                                                            > clock.getAsLong())
                            .findFirst();
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    private synchronized List<Stored> candidates(String id) {
        return blocks.isEmpty()
                ? List.of()
                : index.find(IdHash.of(id)).stream()
                        .map(blocks::get)
                        .filter(Objects::nonNull)
                        .toList();
    }

    private synchronized Optional<Stored> stored(String blockId) {
        return Optional.ofNullable(byId.get(blockId));
    }

    public boolean has(String blockId) {
        return stored(blockId).isPresent();
    }

    /** Reads the record of a block; empty if it has gone. */
    public Optional<Payload> read(String blockId) {
        Optional<Stored> block = stored(blockId);
        try {
            Optional<Payload> record = block.map(one -> records.read(one.ref).payload());
            if (stored(blockId).equals(block)) {
                return record;
            }
        } catch (MpregException e) {
            if (stored(blockId).equals(block)) {
                throw e;
            }
        }
        return read(blockId);
    }

    /** Returns the ids of the blocks, oldest first. */
    public synchronized List<String> blockIds() {
        return blocks.values().stream().map(Stored::id).toList();
    }

    /** Returns a number that rises with each change of the blocks; 0 while there are none. */
    public synchronized long version() {
        requireOpen();
        return blocks.isEmpty() ? 0 : 2L * nextNumber - blocks.size();
    }

    /** Returns the {@link IdHash#sum}s of one bucket. */
    public synchronized int[] sums(int bucket) {
        requireOpen();
        return blocks.isEmpty() ? new int[0] : index.sums(bucket, blocks::containsKey);
    }

    /* A closed archive knows no id, which proves nothing. */
    private void requireOpen() {
        if (closed) {
            throw OpenRequests.stopping();
        }
    }

    /** Removes a block that another store has. */
    public synchronized void moved(String blockId, String store) {
        stored(blockId)
                .ifPresent(
                        block -> {
                            left.put(block.number, new Fact.Departure(clock.getAsLong(), store));
                            remove(block);
                        });
    }

    /** Returns the store to which an id has just moved. */
    public synchronized Optional<String> destination(String id) {
        return left.isEmpty()
                ? Optional.empty()
                : index.find(IdHash.of(id)).stream()
                        .findFirst()
                        .map(left::get)
                        .filter(this::isFollowed)
                        .map(Fact.Departure::to);
    }

    private boolean isFollowed(Fact.Departure move) {
        return clock.getAsLong() - move.at() < FOLLOWED_MS;
    }

    public synchronized long lastExpiry() {
        return blocks.values().stream().mapToLong(Stored::expiry).max().orElse(0);
    }

    /** Returns whether no sweep has anything to do. */
    public synchronized boolean isEmpty() {
        return blocks.isEmpty() && left.isEmpty();
    }

    /** Removes the blocks that have expired. */
    public synchronized void sweep() {
        long now = clock.getAsLong();
        blocks.values().stream().filter(one -> one.expiry <= now).toList().forEach(this::remove);
        if (left.values().removeIf(move -> !isFollowed(move)) || stale > 0) {
            index.retain(number -> blocks.containsKey(number) || left.containsKey(number));
            stale = 0;
        }
    }

    /** Frees the heap; the blocks stay in storage. */
    public synchronized void close() {
        closed = true;
        blocks.values().forEach(one -> memory.release(one.heap()));
        blocks.clear();
        byId.clear();
        index.retain(number -> false);
    }
}
