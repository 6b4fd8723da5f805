package io.mpreg.engine.journal.stream;

import io.mpreg.engine.journal.disk.Disk;
import io.mpreg.engine.journal.disk.DiskFile;
import io.mpreg.engine.journal.disk.DiskTree;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * The durable bounds of a log, which tell a torn tail from damage. They fit into one sector, and
 * are overwritten in place, so a full disk can still be trimmed.
 *
 * @param first the first retained offset
 * @param forced the offset below which all records were forced
 * @param time the time of the last of those records
 */
record StreamCheckpoint(long first, long forced, long time) {

    static final String FILE = "checkpoint";
    static final StreamCheckpoint EMPTY = new StreamCheckpoint(0, 0, Long.MIN_VALUE);

    private static final int NUMBERS = 4;

    /** Reads the checkpoint; empty if it is missing or damaged. */
    static Optional<Found> read(Disk disk) throws IOException {
        long[] stored =
                StreamFileFormat.readTable(
                        disk,
                        FILE,
                        StreamFileFormat.CHECKPOINT_MAGIC,
                        StreamFileFormat.tableBytes(NUMBERS));
        if (stored.length != NUMBERS) {
            return Optional.empty();
        }
        StreamCheckpoint bounds = new StreamCheckpoint(stored[0], stored[1], stored[2]);
        return Optional.of(new Found(bounds, stored[3] != 0));
    }

    /** Creates the log's folder and the checkpoint's file where they are missing, durably. */
    void create(StreamFolder folder) throws IOException {
        DiskTree disk = folder.disk();
        folder.root().createFolder(folder.key());
        folder.root().forceNames();
        if (!disk.list().contains(FILE)) {
            disk.create(FILE).close();
        }
        disk.forceNames();
        write(disk);
    }

    /** Writes and forces the checkpoint. After a failure it may be written again. */
    void write(Disk disk) throws IOException {
        try (DiskFile file = disk.open(FILE)) {
            file.write(bytes(false), 0);
            file.force();
            file.write(bytes(true), 0);
        }
    }

    private ByteBuffer bytes(boolean durable) {
        return ByteBuffer.wrap(
                StreamFileFormat.table(
                        StreamFileFormat.CHECKPOINT_MAGIC, first, forced, time, durable ? 1 : 0));
    }

    /**
     * A checkpoint as a start finds it.
     *
     * @param durable false if it may be in the page cache only; true saves the start a force
     */
    record Found(StreamCheckpoint bounds, boolean durable) {}
}
