package io.mpreg.engine.pubsub.store;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregStorageException;
import io.mpreg.api.Payload;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.engine.journal.Journal;
import io.mpreg.engine.journal.spi.AppendListener;
import io.mpreg.engine.journal.spi.JournalRecord;
import io.mpreg.engine.journal.spi.JournalSettings;
import io.mpreg.engine.journal.spi.JournalStatus;
import io.mpreg.engine.journal.spi.SyncLevel;
import io.mpreg.engine.pubsub.spi.DurableStore;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.time.Platform;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Stores durable names in a separate journal, with one record for each name and each pending
 * message.
 *
 * <p>Messages without a guarantee are written asynchronously, and releases are batched. A crash may
 * therefore lose the latest such messages, and repeat some delivered ones.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public final class JournalDurables implements DurableStore {

    private static final int NAME = 1;
    private static final int MESSAGE = 2;

    private final SyncLevel level;
    private final Journal journal;
    private final ReleaseBatcher releases;
    private final Object lock = new Object();

    // Guarded by lock.
    private final Map<Long, DurableRecord> positions = new HashMap<>();
    private final Map<String, Set<DurableRecord>> waiting = new HashMap<>();
    private final Map<String, DurableRecord> definitions = new HashMap<>();
    private final List<Recovered> recovered = new ArrayList<>();
    private boolean closed;

    /** Number of appends in flight, whose positions are not known yet. */
    private int appending;

    /** Moves of unknown records, remembered while appends are in flight. */
    private final Map<Long, Long> earlyMoves = new HashMap<>();

    /**
     * Opens the journal in a folder.
     *
     * @param folder a folder that no other store uses
     * @param level the durability of a written record
     * @throws io.mpreg.api.MpregStorageException if the folder is unusable or a file is damaged
     */
    public JournalDurables(
            Path folder, JournalSettings settings, SyncLevel level, Platform platform) {
        this.level = level;
        this.journal = Journal.open(folder, settings, platform, this::found, this::moved);
        this.releases = new ReleaseBatcher(journal, level, platform);
    }

    /**
     * Returns the time of the last write before the journal was opened, in milliseconds since 1970.
     */
    long latest() {
        return journal.latest();
    }

    /** Returns the journal's current status. */
    public JournalStatus status() {
        return journal.status();
    }

    @Override
    public void replay(Visitor found) {
        List<Recovered> all;
        synchronized (lock) {
            all = new ArrayList<>(recovered);
            recovered.clear();
        }
        all.sort(Comparator.comparingLong(Recovered::sequence));
        Map<String, DurableNameFormat> names = new HashMap<>();
        for (Recovered each : all) {
            if (each.definition != null) {
                // A later definition of a name replaces an earlier one.
                names.put(each.saved.name(), each.definition);
                defined(each.saved);
            }
        }
        names.forEach((name, stored) -> found.name(name, stored.spec()));
        for (Recovered each : all) {
            if (each.message == null) {
                continue;
            }
            if (names.containsKey(each.saved.name())) {
                found.message(each.saved.name(), each.message, each.saved);
            } else {
                each.saved.release();
            }
        }
    }

    @Override
    public void define(String name, SubscriptionSpec spec) {
        byte[] header = DurableNameFormat.header(name, spec);
        // Outside the lock, because this may wait for room and publishers must not.
        long position = journal.append(NAME, header, new byte[0], level, AppendListener.IGNORED);
        DurableRecord saved = new DurableRecord(this, name, position, 0);
        synchronized (lock) {
            checkOpen();
            positions.put(position, saved);
        }
        defined(saved);
    }

    @Override
    public Ticket append(String name, UnifiedMessage message) {
        byte[] header = DurableMessageFormat.header(name, message);
        byte[] body = message.payload().bytes();
        synchronized (lock) {
            checkOpen();
            long position = journal.tryAppend(MESSAGE, header, body, level, AppendListener.IGNORED);
            return appended(name, position, body);
        }
    }

    /* Waits for room outside the lock, so that other threads can continue. */
    @Override
    public Ticket append(String name, UnifiedMessage message, CompletableFuture<Void> saved) {
        byte[] header = DurableMessageFormat.header(name, message);
        byte[] body = message.payload().bytes();
        synchronized (lock) {
            checkOpen();
            appending++;
        }
        try {
            long position =
                    journal.append(MESSAGE, header, body, SyncLevel.DISK, new Confirmation(saved));
            synchronized (lock) {
                Long moved;
                while ((moved = earlyMoves.remove(position)) != null) {
                    position = moved;
                }
                return appended(name, position, body);
            }
        } finally {
            synchronized (lock) {
                if (--appending == 0) {
                    earlyMoves.clear();
                }
            }
        }
    }

    private DurableRecord appended(String name, long position, byte[] body) {
        DurableRecord saved = new DurableRecord(this, name, position, body.length);
        positions.put(position, saved);
        waiting.computeIfAbsent(name, key -> new HashSet<>()).add(saved);
        return saved;
    }

    @Override
    public void forget(String name) {
        List<DurableRecord> all = new ArrayList<>();
        synchronized (lock) {
            Set<DurableRecord> messages = waiting.remove(name);
            if (messages != null) {
                all.addAll(messages);
            }
            DurableRecord definition = definitions.remove(name);
            if (definition != null) {
                // Release the name last. Messages without a name are discarded at the next start
                // anyway.
                all.add(definition);
            }
        }
        all.forEach(DurableRecord::release);
    }

    @Override
    public void close() {
        synchronized (lock) {
            if (closed) {
                return;
            }
            closed = true;
        }
        try {
            releases.finish();
        } finally {
            journal.close();
        }
    }

    void release(DurableRecord record) {
        synchronized (lock) {
            positions.remove(record.position(), record);
            Set<DurableRecord> messages = waiting.get(record.name());
            if (messages != null && messages.remove(record) && messages.isEmpty()) {
                waiting.remove(record.name());
            }
        }
        releases.add(record);
    }

    /* Retries, because compaction may move the record during the read. */
    Payload read(DurableRecord record) {
        long position;
        do {
            position = record.position();
            Optional<JournalRecord> entry = journal.read(position);
            if (entry.isPresent()) {
                return DurableMessageFormat.read(entry.get().header(), entry.get().body())
                        .message()
                        .payload();
            }
        } while (position != record.position());
        throw MpregException.of(
                ErrorCode.STORAGE,
                "the message at position " + position + " is not in the journal any more");
    }

    private void defined(DurableRecord saved) {
        DurableRecord before;
        synchronized (lock) {
            before = definitions.put(saved.name(), saved);
        }
        if (before != null) {
            before.release();
        }
    }

    private void found(JournalRecord entry) {
        Recovered each;
        if (entry.type() == NAME) {
            DurableNameFormat stored = DurableNameFormat.read(entry.header());
            DurableRecord saved = new DurableRecord(this, stored.name(), entry.position(), 0);
            each = new Recovered(entry.sequence(), saved, stored, null);
        } else {
            int bytes = entry.body().remaining();
            DurableMessageFormat.Stored stored =
                    DurableMessageFormat.read(entry.header(), entry.body());
            DurableRecord saved = new DurableRecord(this, stored.name(), entry.position(), bytes);
            // Leave large payloads on disk; together they may not fit in memory.
            UnifiedMessage message =
                    bytes < MIN_SPILL_BYTES
                            ? stored.message()
                            : stored.message().withPayload(SPILLED);
            each = new Recovered(entry.sequence(), saved, null, message);
        }
        synchronized (lock) {
            recovered.add(each);
            positions.put(entry.position(), each.saved);
            if (each.message != null) {
                waiting.computeIfAbsent(each.saved.name(), key -> new HashSet<>()).add(each.saved);
            }
        }
    }

    private void moved(long from, long to) {
        synchronized (lock) {
            DurableRecord saved = positions.remove(from);
            if (saved != null) {
                saved.moveTo(to);
                positions.put(to, saved);
            } else if (appending > 0) {
                earlyMoves.put(from, to);
            }
        }
    }

    private void checkOpen() {
        if (closed) {
            throw MpregException.of(
                    ErrorCode.UNAVAILABLE, "the store of durable names is closed with its node");
        }
    }

    /** Completes a future when a record is durable. */
    private record Confirmation(CompletableFuture<Void> saved) implements AppendListener {
        @Override
        public void onDurable(long position) {
            saved.complete(null);
        }

        @Override
        public void onFailure(MpregStorageException failure) {
            saved.completeExceptionally(failure);
        }
    }

    /** A record that was read when the journal was opened. */
    private record Recovered(
            long sequence,
            DurableRecord saved,
            @Nullable DurableNameFormat definition,
            @Nullable UnifiedMessage message) {}
}
