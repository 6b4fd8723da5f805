package io.mpreg.engine.pubsub.store;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.queue.Durability;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.engine.journal.spi.JournalSettings;
import io.mpreg.engine.journal.spi.JournalStatus;
import io.mpreg.engine.journal.spi.SyncLevel;
import io.mpreg.engine.pubsub.spi.DurableStore;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.UlidSource;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Opens the journal of durable names on demand: at the start if it exists, otherwise for the first
 * persistent name. A node without such names has no files or threads for them.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public final class LazyDurables implements DurableStore {

    private static final int SEGMENT_BYTES = 8 << 20;
    private static final int SPARE = 3;
    private static final int BUFFER_BYTES = 256 << 10;

    private final Supplier<DurableStore> opening;
    private final Object lock = new Object();
    private volatile @Nullable DurableStore opened;
    private boolean closed;

    private LazyDurables(Path folder, Supplier<DurableStore> opening) {
        this.opening = opening;
        this.opened = Files.isDirectory(folder) ? opening.get() : null;
    }

    /**
     * Creates the store of a node.
     *
     * @param folder a folder that no other store uses
     * @param durability the durability of a written message; {@link Durability#MEMORY} for no store
     * @param ids the node's id source, which is advanced past the journal's last write
     * @throws io.mpreg.api.MpregStorageException if the folder exists and is unusable
     */
    public static DurableStore of(
            Path folder, Durability durability, Platform platform, UlidSource ids) {
        if (durability == Durability.MEMORY) {
            return DurableStore.NONE;
        }
        SyncLevel level = durability == Durability.DISK ? SyncLevel.DISK : SyncLevel.OS;
        Platform dated = platform.with(ids.clock());
        return new LazyDurables(
                folder,
                () -> {
                    JournalDurables store = new JournalDurables(folder, settings(), level, dated);
                    ids.startAfter(store.latest());
                    return store;
                });
    }

    /* Smaller than the queue journal, because it holds little data for a limited time. */
    private static JournalSettings settings() {
        JournalSettings preset = JournalSettings.defaults();
        return new JournalSettings(
                SEGMENT_BYTES,
                0,
                SPARE,
                BUFFER_BYTES,
                preset.pendingBytes(),
                preset.pendingRecords(),
                Duration.ofSeconds(5),
                preset.liveShare(),
                preset.compactFrom(),
                Duration.ZERO);
    }

    /** Returns the status of a store's journal; empty if none is open. */
    public static Optional<JournalStatus> status(DurableStore store) {
        return store instanceof LazyDurables lazy && lazy.opened instanceof JournalDurables open
                ? Optional.of(open.status())
                : Optional.empty();
    }

    @Override
    public void replay(Visitor found) {
        DurableStore store = opened;
        if (store != null) {
            store.replay(found);
        }
    }

    @Override
    public void define(String name, SubscriptionSpec spec) {
        open().define(name, spec);
    }

    @Override
    public Ticket append(String name, UnifiedMessage message) {
        return open().append(name, message);
    }

    @Override
    public Ticket append(String name, UnifiedMessage message, CompletableFuture<Void> saved) {
        return open().append(name, message, saved);
    }

    @Override
    public void forget(String name) {
        DurableStore store = opened;
        if (store != null) {
            store.forget(name);
        }
    }

    @Override
    public void close() {
        synchronized (lock) {
            closed = true;
            DurableStore store = opened;
            if (store != null) {
                store.close();
            }
        }
    }

    private DurableStore open() {
        DurableStore store = opened;
        if (store != null) {
            return store;
        }
        synchronized (lock) {
            store = opened;
            if (store == null) {
                if (closed) {
                    throw MpregException.of(
                            ErrorCode.UNAVAILABLE,
                            "the store of durable names is closed with its node");
                }
                store = opening.get();
                opened = store;
            }
            return store;
        }
    }
}
