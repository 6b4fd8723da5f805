package io.mpreg.engine.consensus;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregStorageException;
import io.mpreg.engine.consensus.spi.ReplicaDisk;
import io.mpreg.engine.journal.Journal;
import io.mpreg.engine.journal.spi.AppendListener;
import io.mpreg.engine.journal.spi.JournalRecord;
import io.mpreg.engine.journal.spi.JournalSettings;
import io.mpreg.engine.journal.spi.JournalStatus;
import io.mpreg.engine.journal.spi.MovedRecords;
import io.mpreg.engine.journal.spi.RecordSink;
import io.mpreg.engine.journal.spi.Relocation;
import io.mpreg.engine.journal.spi.ReplayListener;
import io.mpreg.engine.journal.spi.SyncLevel;
import io.mpreg.engine.journal.stream.StreamLogs;
import io.mpreg.engine.time.Platform;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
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

    private final MovedRecords moves = new MovedRecords();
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
        return journal().appendReserved(type, header, body);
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
        return journal().read(moves.resolve(position));
    }

    @Override
    public void readTogether(long[] positions, RecordSink into) {
        journal().readTogether(resolve(positions), positions.length, into);
    }

    @Override
    public boolean isFull() {
        return journal().isFull();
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
        if (closed) {
            throw MpregException.of(ErrorCode.UNAVAILABLE, "the node is stopping");
        }
        if (streams == null) {
            streams = location.openStreams();
        }
        return streams;
    }

    @Override
    public synchronized void close() {
        closed = true;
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
