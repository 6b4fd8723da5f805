package io.mpreg.engine.journal.stream;

import io.mpreg.engine.journal.disk.Disk;
import io.mpreg.engine.journal.disk.DiskFile;
import java.io.IOException;
import java.lang.System.Logger;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The stored indexes of all logs, of which the {@value #CACHED} most recently used stay on the
 * heap. An index is never forced, because it can be rebuilt from its file.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class IndexFiles {

    private static final Logger LOG = System.getLogger(IndexFiles.class.getName());
    private static final int CACHED = 64;
    private static final int MAX_BYTES = 1 << 20;

    private final BlockPool blocks;
    private final Map<StreamFile, SparseIndex> cache = new LinkedHashMap<>(16, 0.75f, true);

    /** Held during a rebuild, so that the readers of one file do not all scan it. */
    private final Object rebuilding = new Object();

    IndexFiles(BlockPool blocks) {
        this.blocks = blocks;
    }

    /** Returns the index of a file, and rebuilds it if it is missing, damaged or incomplete. */
    SparseIndex of(StreamFile file) throws IOException {
        SparseIndex index = file.growingIndex();
        if (index == null) {
            index = cached(file);
        }
        if (index != null) {
            return index;
        }
        index = stored(file.disk, file.base);
        if (index.covered() >= file.size()) {
            return remember(file, index);
        }
        synchronized (rebuilding) {
            SparseIndex rebuilt = cached(file);
            return rebuilt != null ? rebuilt : remember(file, complete(file, index));
        }
    }

    /** Reads an index as it is stored; it is empty if it is missing or damaged. */
    static SparseIndex stored(Disk disk, long base) throws IOException {
        String name = StreamFileFormat.name(base, StreamFileFormat.INDEX);
        return SparseIndex.of(
                base,
                StreamFileFormat.readTable(disk, name, StreamFileFormat.INDEX_MAGIC, MAX_BYTES));
    }

    /** Stores the entries below an offset. A failure costs only a rebuild. */
    static void store(StreamFile file, SparseIndex index, long below) {
        long[] numbers = index.toNumbers(below, index.covered());
        try {
            file.disk.delete(file.indexName());
            try (DiskFile out = file.disk.create(file.indexName())) {
                out.write(
                        ByteBuffer.wrap(
                                StreamFileFormat.table(StreamFileFormat.INDEX_MAGIC, numbers)),
                        0);
            }
        } catch (IOException e) {
            LOG.log(Logger.Level.DEBUG, "cannot store " + file.indexName(), e);
        }
    }

    synchronized void forget(StreamFile file) {
        cache.remove(file);
    }

    private SparseIndex complete(StreamFile file, SparseIndex index) throws IOException {
        int spacing = SparseIndex.spacing(file.size());
        try (RecordScanner records =
                new RecordScanner(file, blocks, index.before(Long.MAX_VALUE), file.size())) {
            for (; records.readHead(); records.advance()) {
                index.offer(records.offset(), records.time(), records.position(), spacing);
            }
        }
        index.cover(file.size());
        if (!file.isDropped()) {
            store(file, index, Long.MAX_VALUE);
        }
        return index;
    }

    private synchronized @Nullable SparseIndex cached(StreamFile file) {
        return cache.get(file);
    }

    private synchronized SparseIndex remember(StreamFile file, SparseIndex index) {
        cache.put(file, index);
        if (cache.size() > CACHED) {
            cache.remove(cache.keySet().iterator().next());
        }
        return index;
    }
}
