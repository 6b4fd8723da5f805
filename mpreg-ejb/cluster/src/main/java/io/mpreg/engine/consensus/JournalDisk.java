package io.mpreg.engine.consensus;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregStorageException;
import io.mpreg.engine.consensus.spi.ReplicaDisk;
import io.mpreg.engine.consensus.spi.ScrubPace;
import io.mpreg.engine.journal.Journal;
import io.mpreg.engine.journal.StoreFolder;
import io.mpreg.engine.journal.spi.AppendListener;
import io.mpreg.engine.journal.spi.IntactRecords;
import io.mpreg.engine.journal.spi.JournalRecord;
import io.mpreg.engine.journal.spi.JournalSettings;
import io.mpreg.engine.journal.spi.JournalStatus;
import io.mpreg.engine.journal.spi.MovedRecords;
import io.mpreg.engine.journal.spi.RecordSink;
import io.mpreg.engine.journal.spi.Relocation;
import io.mpreg.engine.journal.spi.ReplayListener;
import io.mpreg.engine.journal.spi.StorageDamage;
import io.mpreg.engine.journal.spi.SyncLevel;
import io.mpreg.engine.journal.stream.StreamLogs;
import io.mpreg.engine.time.Platform;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The replicas' disk on a journal of its own. Their stream logs are in a subfolder, so that both
 * are moved or copied together.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class JournalDisk implements ReplicaDisk {
    private static final String STREAMS = "streams";

    private final Location location;
    private final JournalSettings settings;

    private final AtomicLong writes = new AtomicLong();
    private final ScrubPace pace = new ScrubPace();
    private volatile MovedRecords moves = new MovedRecords();
    private volatile Optional<String> damage = Optional.empty();
    private volatile @Nullable Journal journal;

    // Guarded by this.
    private @Nullable StreamLogs streams;
    private boolean closed;

    /** Creates a disk that makes no file until it is opened. */
    public JournalDisk(Path folder, JournalSettings settings, Platform platform) {
        this(new Folder(folder, platform), settings);
    }

    /** Creates a disk outside the file system. */
    public JournalDisk(Location location, JournalSettings settings) {
        this.location = location;
        this.settings = settings;
    }

    /** The place of a journal and of its stream logs. Opening either one creates it. */
    public interface Location {
        String name();

        /** Returns the journal's folder as a part of the data folder. */
        StoreFolder folder();

        boolean hasJournal();

        Journal openJournal(JournalSettings settings, ReplayListener replay, Relocation relocation);

        boolean hasStreams();

        StreamLogs openStreams();
    }

    private record Folder(Path path, Platform platform) implements Location {
        @Override
        public String name() {
            return path.toString();
        }

        @Override
        public StoreFolder folder() {
            return StoreFolder.of(path);
        }

        @Override
        public boolean hasJournal() {
            return Files.isDirectory(path);
        }

        @Override
        public Journal openJournal(
                JournalSettings settings, ReplayListener replay, Relocation relocation) {
            return Journal.open(path, settings, platform, replay, relocation);
        }

        @Override
        public boolean hasStreams() {
            return Files.isDirectory(path.resolve(STREAMS));
        }

        @Override
        public StreamLogs openStreams() {
            return StreamLogs.open(path.resolve(STREAMS));
        }
    }

    @Override
    public boolean exists() {
        return location.hasJournal();
    }

    @Override
    public void open(ReplayListener replay) {
        journal = location.openJournal(settings, replay, moves::put);
    }

    @Override
    public long append(int type, byte[] header, byte[] body) {
        writes.incrementAndGet();
        try {
            return journal().appendReserved(type, header, body);
        } catch (MpregException e) {
            throw noted(e);
        }
    }

    @Override
    public void release(long[] positions) {
        for (int from = 0; from < positions.length; from += Journal.MAX_RELEASE) {
            long[] part =
                    Arrays.copyOfRange(
                            positions,
                            from,
                            Math.min(positions.length, from + Journal.MAX_RELEASE));
            journal().release(resolve(part), SyncLevel.OS, AppendListener.IGNORED);
            Arrays.stream(part).forEach(moves::forget);
        }
    }

    @Override
    public void flush() {
        CompletableFuture<Long> forced = new CompletableFuture<>();
        journal()
                .force(
                        new AppendListener() {
                            @Override
                            public void onDurable(long position) {
                                forced.complete(position);
                            }

                            @Override
                            public void onFailure(MpregStorageException failure) {
                                forced.completeExceptionally(failure);
                            }
                        });
        try {
            if (forced.getNow(null) == null) {
                throw MpregException.of(
                        ErrorCode.STORAGE_FULL,
                        "the journal in "
                                + location.name()
                                + " waits for space; free some on its disk");
            }
        } catch (CompletionException e) {
            throw e.getCause() instanceof MpregException known ? known : e;
        }
    }

    @Override
    public Optional<JournalRecord> read(long position) {
        try {
            return journal().read(moves.resolve(position));
        } catch (MpregException e) {
            throw noted(e);
        }
    }

    private MpregException noted(MpregException failure) {
        if (damage.isEmpty() && StorageDamage.is(failure)) {
            damage = Optional.of(String.valueOf(failure.getMessage()));
        }
        return failure;
    }

    @Override
    public Optional<String> scrub() {
        Journal open = journal;
        try {
            if (open != null && damage.isEmpty()) {
                pace.step(() -> open.scrub(ScrubPace.STEP_BYTES));
            }
        } catch (MpregException e) {
            // A sector that cannot be read is as lost as a wrong one.
            damage = Optional.of(String.valueOf(e.getMessage()));
        }
        return damage;
    }

    @Override
    public synchronized String setAside() {
        checkOpen();
        closeFiles();
        journal = null;
        streams = null;
        String place = location.folder().setAside();
        moves = new MovedRecords();
        damage = Optional.empty();
        return place;
    }

    @Override
    public List<IntactRecords> setAsideRecords() {
        return location.folder().setAsideRecords();
    }

    @Override
    public boolean hasSetAside() {
        return location.folder().hasSetAside();
    }

    @Override
    public long writes() {
        return writes.get();
    }

    @Override
    public byte[] stamp() {
        return location.folder().stamp();
    }

    @Override
    public synchronized void stamp(byte[] bytes) {
        checkOpen();
        location.folder().stamp(bytes);
    }

    @Override
    public byte[] turn(int copy) {
        return location.folder().turn(copy);
    }

    @Override
    public synchronized void turn(int copy, byte[] bytes) {
        checkOpen();
        location.folder().turn(copy, bytes);
    }

    private void checkOpen() {
        if (closed) {
            throw MpregException.of(ErrorCode.UNAVAILABLE, "the node is stopping");
        }
    }

    @Override
    public void readTogether(long[] positions, RecordSink into) {
        journal().readTogether(resolve(positions), positions.length, into);
    }

    @Override
    public boolean isFull() {
        Journal open = journal;
        return open != null && open.isFull();
    }

    @Override
    public int maxRecordBytes() {
        return settings.maxRecordBytes();
    }

    @Override
    public Optional<JournalStatus> status() {
        return Optional.ofNullable(journal).map(Journal::status);
    }

    @Override
    public synchronized boolean hasStreams() {
        return streams != null || location.hasStreams();
    }

    @Override
    public synchronized StreamLogs streams() {
        checkOpen();
        if (streams == null) {
            streams = location.openStreams();
        }
        return streams;
    }

    @Override
    public synchronized void close() {
        closed = true;
        closeFiles();
    }

    private void closeFiles() {
        try {
            Optional.ofNullable(streams).ifPresent(StreamLogs::close);
        } finally {
            Optional.ofNullable(journal).ifPresent(Journal::close);
        }
    }

    private long[] resolve(long[] positions) {
        return Arrays.stream(positions).map(moves::resolve).toArray();
    }

    private Journal journal() {
        return Objects.requireNonNull(journal, "the disk is not open");
    }
}
