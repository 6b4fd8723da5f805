package io.mpreg.engine.transaction;

import io.mpreg.api.Ulid;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.memory.MemoryAccount;
import io.mpreg.wire.Sha256;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The ids of the operations that outboxes have delivered. They do not expire, because a crashed
 * application may return after any time. Beyond the limit, the source with the most ids loses its
 * oldest, so a busy application does not displace the last ids of one that is away.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class DeliveredIds {
    /** The source of all steps, so that the later rows of an outbox do not displace them. */
    static final String STEPS = "steps";

    private static final int MAX_IDS = 100_000;
    private static final int MIN_IDS = 1_000;

    /** The ids may use a sixteenth of the node's memory. */
    private static final int MEMORY_PART = 16;

    /** The approximate heap size of an id that has a note of its own. */
    private static final long ID_BYTES = 144;

    /** The number of ids that are evicted together, to share one write. */
    private static final int LOT = 128;

    private final MemoryAccount account;
    private final long limit;
    private final Set<Ulid> known = new HashSet<>();
    private final Map<String, Source> sources = new HashMap<>();
    private long count;
    private long evicted;

    DeliveredIds(MemoryAccount account, long budget) {
        this.account = account;
        this.limit = Math.max(MIN_IDS, Math.min(MAX_IDS, budget / MEMORY_PART / ID_BYTES));
    }

    /* The id of a first phase that has written to persistent names. Under the operation's own id, which is all that 0.4.0 has stored, the names still need their copies. */
    static Ulid namesId(DeferredOperation operation) {
        return new Ulid(~operation.id().high(), operation.id().low());
    }

    /** Returns the id of a publication whose second phase has failed after some step. */
    static Ulid begunId(DeferredOperation operation) {
        return new Ulid(~operation.id().high(), ~operation.id().low());
    }

    /** Returns the id of one such step. */
    static Ulid stepId(DeferredOperation operation, String step) {
        byte[] text = (operation.id() + step).getBytes(StandardCharsets.UTF_8);
        ByteBuffer sum = ByteBuffer.wrap(Sha256.digest().digest(text));
        return new Ulid(sum.getLong(), sum.getLong());
    }

    static String source(Caller sender) {
        return sender.origin() == Caller.Origin.REMOTE
                ? "user " + sender.principal()
                : "application " + sender.application();
    }

    synchronized boolean contains(Ulid id) {
        return known.contains(id);
    }

    /** Adds the ids of a note, and returns the references of the notes that it displaces. */
    synchronized List<Long> add(long ref, String name, List<Ulid> ids) {
        Source source = sources.computeIfAbsent(name, any -> new Source());
        source.notes.addLast(new Note(ref, List.copyOf(ids)));
        source.count += ids.size();
        count += ids.size();
        known.addAll(ids);
        account.add(ids.size() * ID_BYTES);
        List<Long> displaced = new ArrayList<>(0);
        while (count > limit) {
            evict(displaced);
        }
        return displaced;
    }

    private void evict(List<Long> displaced) {
        Source largest =
                Collections.max(sources.values(), Comparator.comparingLong(one -> one.count));
        long freed = 0;
        while (freed < LOT && !largest.notes.isEmpty()) {
            Note oldest = largest.notes.removeFirst();
            oldest.ids.forEach(known::remove);
            freed += oldest.ids.size();
            displaced.add(oldest.ref);
        }
        largest.count -= freed;
        count -= freed;
        evicted += freed;
        account.release(freed * ID_BYTES);
        sources.values().removeIf(one -> one.notes.isEmpty());
    }

    synchronized long evicted() {
        return evicted;
    }

    private record Note(long ref, List<Ulid> ids) {}

    private static final class Source {
        final ArrayDeque<Note> notes = new ArrayDeque<>();
        long count;
    }
}
