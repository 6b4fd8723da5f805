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

    private final Path folder;
    private final JournalSettings settings;
    private final Platform platform;
    private final MovedRecords moves = new MovedRecords();
    private volatile @Nullable Journal journal;

    // Guarded by this.
    private @Nullable StreamLogs streams;
    private boolean closed;

    /** Creates a disk that makes no file until it is opened. */
    public JournalDisk(Path folder, JournalSettings settings, Platform platform) {
        this.folder = folder;
        this.settings = settings;
        this.platform = platform;
    }

    @Override
    public boolean exists() {
        return Files.isDirectory(folder);
    }

    @Override
    public void open(ReplayListener replay) {
        journal = Journal.open(folder, settings, platform, replay, moves::put);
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
                        "the journal in " + folder + " waits for space; free some on its disk");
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
        return streams != null || Files.isDirectory(folder.resolve(STREAMS));
    }

    @Override
    public synchronized StreamLogs streams() {
        if (closed) {
            throw MpregException.of(ErrorCode.UNAVAILABLE, "the node is stopping");
        }
        if (streams == null) {
            streams = StreamLogs.open(folder.resolve(STREAMS));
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
