package io.mpreg.engine.pubsub.store;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.engine.journal.Journal;
import io.mpreg.engine.journal.RetiredJournal;
import io.mpreg.engine.journal.spi.JournalRecord;
import io.mpreg.engine.journal.spi.JournalSettings;
import io.mpreg.engine.journal.spi.Relocation;
import io.mpreg.engine.journal.spi.ReplayListener;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.UlidSource;
import java.lang.System.Logger;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;

/**
 * The journal in which earlier releases have kept persistent names, read once to migrate them. It
 * stays whole until all of its names are stored elsewhere, so a migration that breaks off begins
 * again.
 *
 * <p><b>Threads.</b> One thread migrates.
 */
public final class ReleasedNames {

    /** The journal's folder below the data folder. */
    public static final String FOLDER = "pubsub";

    private static final Logger LOG = System.getLogger(ReleasedNames.class.getName());
    private static final int NAME = 1;

    private final Map<String, Stored<DurableNameFormat>> names = new TreeMap<>();
    private final Map<String, List<Stored<Long>>> positions = new HashMap<>();

    /** The records that compaction has moved since the journal was opened. */
    private final Map<Long, Long> moves = new ConcurrentHashMap<>();

    private record Stored<T>(long sequence, T value) {}

    /** The receiver of the names. */
    @FunctionalInterface
    public interface Target {
        /**
         * Puts a name with its owner and its messages on stable storage, without doubling those
         * that it has.
         */
        void restore(String name, SubscriptionSpec spec, Iterator<UnifiedMessage> messages);
    }

    private ReleasedNames() {}

    /**
     * Migrates the journal of a data folder, if it has one.
     *
     * @param ids the node's id source, which is advanced past the journal's last write
     * @throws MpregException if the journal is damaged or the target fails; nothing is lost then
     */
    public static void migrate(Path data, Platform platform, UlidSource ids, Target target) {
        BiFunction<ReplayListener, Relocation, Journal> opener =
                (replay, relocation) -> {
                    Journal journal =
                            Journal.open(
                                    data.resolve(FOLDER),
                                    settings(),
                                    platform.with(ids.clock()),
                                    replay,
                                    relocation);
                    ids.startAfter(journal.latest());
                    return journal;
                };
        RetiredJournal.at(data, FOLDER).ifPresent(folder -> migrate(folder, opener, target));
    }

    /** Migrates the journal that an opener finds in a folder. */
    public static void migrate(
            RetiredJournal folder,
            BiFunction<ReplayListener, Relocation, Journal> opener,
            Target target) {
        folder.drain(() -> new ReleasedNames().copy(opener, target));
    }

    /** Returns the settings with which the journal was written. */
    public static JournalSettings settings() {
        JournalSettings preset = JournalSettings.defaults();
        return new JournalSettings(
                8 << 20,
                0,
                3,
                256 << 10,
                preset.pendingBytes(),
                preset.pendingRecords(),
                Duration.ofSeconds(5),
                preset.liveShare(),
                preset.compactFrom(),
                Duration.ZERO);
    }

    private void copy(BiFunction<ReplayListener, Relocation, Journal> opener, Target target) {
        try (Journal journal = opener.apply(this::found, moves::put)) {
            names.forEach(
                    (name, stored) -> {
                        List<Stored<Long>> messages =
                                new ArrayList<>(positions.getOrDefault(name, List.of()));
                        messages.sort(Comparator.comparingLong(Stored::sequence));
                        target.restore(
                                name,
                                stored.value.spec(),
                                messages.stream().map(one -> read(journal, one.value)).iterator());
                    });
        }
        LOG.log(
                Logger.Level.INFO,
                "{0} persistent durable names of an earlier release are queues now",
                names.size());
    }

    /* Payloads stay on disk; together they may not fit in memory. */
    private void found(JournalRecord entry) {
        if (entry.type() == NAME) {
            DurableNameFormat name = DurableNameFormat.read(entry.header());
            names.merge(
                    name.name(),
                    new Stored<>(entry.sequence(), name),
                    (one, other) -> one.sequence > other.sequence ? one : other);
        } else {
            String name = DurableMessageFormat.read(entry.header(), ByteBuffer.allocate(0)).name();
            positions
                    .computeIfAbsent(name, any -> new ArrayList<>())
                    .add(new Stored<>(entry.sequence(), entry.position()));
        }
    }

    private UnifiedMessage read(Journal journal, long position) {
        Optional<JournalRecord> entry = journal.read(position);
        if (entry.isPresent()) {
            return DurableMessageFormat.read(entry.get().header(), entry.get().body()).message();
        }
        Long moved = moves.get(position);
        if (moved == null) {
            throw MpregException.of(
                    ErrorCode.STORAGE,
                    "the message at position "
                            + position
                            + " is not in the journal of durable names any more");
        }
        return read(journal, moved);
    }
}
