package io.mpreg.engine.journal.stream;

import io.mpreg.api.MpregException;
import io.mpreg.engine.journal.disk.NoSpace;
import io.mpreg.engine.journal.stream.StreamChain.View;
import java.io.IOException;
import java.lang.System.Logger;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Brings one log to the disk. A flush writes the waiting records. A force makes them durable, then
 * the names of new files, then the checkpoint, and only then deletes the trimmed files.
 *
 * <p><b>Threads.</b> Thread-safe. Lock order: {@code forcing}, {@code writing}, the chain, a file.
 * A flush never waits for the force of a file.
 */
final class StreamLogWriter {

    private static final Logger LOG = System.getLogger(StreamLogWriter.class.getName());

    private final StreamFolder folder;
    private final StreamChain chain;
    private final Object forcing = new Object();
    private final Object writing = new Object();

    /** False until the checkpoint exists; no file of records may exist without it. */
    private boolean created;

    private long flushed;
    private long flushedTime;

    /** The base of the last file whose name is known to be durable. */
    private long named = -1;

    /** The offset below which the entries of the indexes are stored. */
    private long indexed;

    private volatile StreamCheckpoint durable;

    /** The reason why records wait, until a flush succeeds. */
    private volatile @Nullable IOException obstacle;

    private volatile @Nullable MpregException failure;

    /** Begins with a chain whose records are all written. */
    StreamLogWriter(
            StreamFolder folder, StreamChain chain, StreamCheckpoint durable, boolean created) {
        this.folder = folder;
        this.chain = chain;
        this.durable = durable;
        this.created = created;
        this.indexed = durable.forced();
        this.flushed = chain.next();
        this.flushedTime = chain.time();
    }

    StreamCheckpoint durable() {
        return durable;
    }

    boolean hasRoom() {
        return obstacle == null && failure == null;
    }

    Optional<MpregException> problem() {
        IOException waitsFor = obstacle;
        return failure != null || waitsFor == null
                ? Optional.ofNullable(failure)
                : Optional.of(StreamLogErrors.refused(folder.disk(), "written", waitsFor));
    }

    boolean needsForce() {
        StreamCheckpoint known = durable;
        return known.forced() < chain.next() || known.first() < chain.first() || chain.hasDropped();
    }

    void flush() {
        synchronized (writing) {
            if (failure != null || chain.isClosed()) {
                return;
            }
            View view = chain.view();
            try {
                if (!created) {
                    durable.create(folder);
                    created = true;
                }
                write(view.files());
                flushed = view.next();
                flushedTime = view.time();
                obstacle = null;
            } catch (IOException e) {
                if (obstacle == null && failure == null) {
                    warn(StreamLogErrors.refused(folder.disk(), "written", e));
                }
                obstacle = e;
            }
        }
    }

    void force() {
        synchronized (forcing) {
            forceOnce();
            if (obstacle != null) {
                // Deleting the trimmed files may have made room.
                forceOnce();
            }
        }
    }

    /** Ends all writing, and gives up the descriptors. */
    void close() {
        synchronized (forcing) {
            synchronized (writing) {
                for (StreamFile file : chain.close()) {
                    file.close();
                    folder.indexes().forget(file);
                }
            }
        }
    }

    private void write(List<StreamFile> files) throws IOException {
        int from = files.size();
        while (from > 0 && files.get(from - 1).hasUnwritten()) {
            from--;
        }
        for (StreamFile file : files.subList(from, files.size())) {
            try (OpenFiles.Lease lease = lease(file)) {
                ByteBuffer block = folder.blocks().take();
                try {
                    file.write(lease.file, block);
                } catch (IOException e) {
                    throw NoSpace.caused(e) ? e : fail("writing " + file.name(), e);
                } finally {
                    folder.blocks().give(block);
                }
            }
        }
    }

    private void forceOnce() {
        View view;
        List<StreamFile> trimmed;
        StreamCheckpoint reached;
        synchronized (writing) {
            flush();
            // In this order every listed file lies below the view's first offset.
            trimmed = chain.dropped();
            view = chain.view();
            throwIfFailed();
            if (!created) {
                return;
            }
            reached =
                    new StreamCheckpoint(
                            view.first(), Math.max(flushed, view.first()), flushedTime);
        }
        try {
            forceFiles(view.files());
            storeIndexes(view, reached.forced());
            if (!reached.equals(durable)) {
                writeCheckpoint(reached, trimmed);
            }
            delete(trimmed);
        } catch (IOException e) {
            throwIfFailed();
            throw StreamLogErrors.refused(folder.disk(), "forced", e);
        }
    }

    private void forceFiles(List<StreamFile> files) throws IOException {
        long newest = named;
        for (StreamFile file : files) {
            if (file.hasUnforced()) {
                try (OpenFiles.Lease lease = lease(file)) {
                    try {
                        file.force(lease.file);
                    } catch (IOException e) {
                        // Unwritten pages may count as clean now, so another force proves nothing.
                        throw fail("forcing " + file.name(), e);
                    }
                }
                newest = Math.max(newest, file.base);
            }
        }
        if (newest > named) {
            try {
                folder.disk().forceNames();
            } catch (IOException e) {
                throw fail("forcing its folder", e);
            }
            named = newest;
        }
    }

    private void storeIndexes(View view, long forced) {
        for (int i = 0; i < view.files().size(); i++) {
            StreamFile file = view.files().get(i);
            SparseIndex index = file.growingIndex();
            if (index == null) {
                continue;
            }
            if (i + 1 < view.files().size() && view.end(i) <= forced && !file.hasUnwritten()) {
                index.cover(file.size());
                IndexFiles.store(file, index, forced);
                file.growingIndex(null);
            } else if (index.entriesBelow(forced) > index.entriesBelow(indexed)) {
                IndexFiles.store(file, index, forced);
            }
        }
        indexed = forced;
    }

    private void writeCheckpoint(StreamCheckpoint reached, List<StreamFile> trimmed)
            throws IOException {
        try {
            reached.write(folder.disk());
        } catch (NoSuchFileException e) {
            reached.create(folder);
        } catch (IOException e) {
            if (!NoSpace.caused(e)) {
                throw e;
            }
            // A copy-on-write file system needs room even to overwrite.
            delete(trimmed);
            reached.write(folder.disk());
        }
        durable = reached;
    }

    private void delete(List<StreamFile> trimmed) throws IOException {
        for (StreamFile file : trimmed) {
            file.delete();
            folder.indexes().forget(file);
            chain.deleted(file);
        }
    }

    /* Any other failure to open a file, such as a lack of descriptors, may pass. */
    private OpenFiles.Lease lease(StreamFile file) throws IOException {
        try {
            return file.lease();
        } catch (NoSuchFileException e) {
            throw fail("opening " + file.name(), e);
        }
    }

    private IOException fail(String doing, IOException cause) {
        MpregException error = StreamLogErrors.failed(folder.disk(), doing, cause);
        failure = error;
        warn(error);
        return cause;
    }

    private void throwIfFailed() {
        MpregException known = failure;
        if (known != null) {
            throw known;
        }
    }

    private static void warn(MpregException error) {
        LOG.log(Logger.Level.WARNING, "{0}", error.getMessage());
    }
}
