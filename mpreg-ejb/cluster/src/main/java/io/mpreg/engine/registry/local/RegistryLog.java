package io.mpreg.engine.registry.local;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.engine.consensus.spi.ReplicaDisk;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The records of a node's copy on its disk: a checkpoint, and the changes since. A record of any
 * size is stored in parts, and counts only with all of them.
 *
 * <p><b>Threads.</b> Guarded by the copy's lock.
 */
final class RegistryLog {
    /** The journal's record type; those of the voter's log are lower. */
    static final int TYPE = 16;

    /** The number of the record, that of the part, the number of parts, and 1 for a checkpoint. */
    private static final int HEADER = Long.BYTES + 2 * Integer.BYTES + 1;

    private static final int PART_BYTES = 256 << 10;

    /** The bytes of changes by which the log may exceed twice its checkpoint. */
    private static final int SLACK = 256 << 10;

    private final RegistryDisk disk;
    private List<Long> positions = new ArrayList<>();
    private long number;
    private boolean failed;

    /** The bytes that may follow until the next checkpoint. */
    private long room;

    private record Part(long position, int count, boolean checkpoint, byte[] bytes) {}

    RegistryLog(RegistryDisk disk) {
        this.disk = disk;
    }

    /** Returns the last checkpoint and the changes after it. */
    List<byte[]> replay() {
        Map<Long, Map<Integer, Part>> found = new TreeMap<>();
        disk.replayCopy(
                record -> {
                    ByteBuffer header = record.header().duplicate();
                    positions.add(record.position());
                    found.computeIfAbsent(header.getLong(), key -> new TreeMap<>())
                            .put(
                                    header.getInt(),
                                    new Part(
                                            record.position(),
                                            header.getInt(),
                                            header.get() != 0,
                                            RegistryDisk.bytes(record.body())));
                });
        List<byte[]> records = new ArrayList<>();
        found.forEach(
                (key, parts) -> {
                    number = key;
                    Part first = parts.values().iterator().next();
                    if (parts.size() == first.count) {
                        ByteArrayOutputStream whole = new ByteArrayOutputStream();
                        parts.values().forEach(part -> whole.writeBytes(part.bytes));
                        if (first.checkpoint) {
                            records.clear();
                        }
                        records.add(whole.toByteArray());
                    }
                });
        return records;
    }

    /**
     * Returns whether the next record must be a checkpoint: the first of a run, after a failure,
     * and after many changes.
     */
    boolean needsCheckpoint() {
        return room <= 0;
    }

    /** Returns when a record is on stable storage. */
    void append(byte[] record, boolean checkpoint) {
        long left = checkpoint ? (long) SLACK + record.length : room - record.length - HEADER;
        ReplicaDisk journal = disk.forWriting();
        if (failed && journal.isFull()) {
            // Further attempts would use up the reserve, and then block.
            throw MpregException.of(
                    ErrorCode.STORAGE_FULL, "the journal of the registry waits for space");
        }
        room = 0;
        failed = true;
        int size = Math.min(PART_BYTES, journal.maxRecordBytes() - HEADER);
        int count = (record.length + size - 1) / size;
        int older = positions.size();
        number++;
        for (int i = 0; i < count; i++) {
            positions.add(
                    journal.append(
                            TYPE,
                            ByteBuffer.allocate(HEADER)
                                    .putLong(number)
                                    .putInt(i)
                                    .putInt(count)
                                    .put((byte) (checkpoint ? 1 : 0))
                                    .array(),
                            Arrays.copyOfRange(
                                    record, i * size, Math.min(record.length, (i + 1) * size))));
        }
        if (checkpoint) {
            journal.release(positions.stream().limit(older).mapToLong(Long::longValue).toArray());
            positions = new ArrayList<>(positions.subList(older, positions.size()));
        }
        journal.flush();
        room = left;
        failed = false;
    }

    /** Forgets its records, because the journal begins anew. */
    void reset() {
        positions = new ArrayList<>();
        room = 0;
        failed = false;
    }
}
