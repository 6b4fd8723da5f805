package io.mpreg.engine.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.engine.consensus.spi.ReplicaDisk;
import io.mpreg.engine.journal.SimDisk;
import io.mpreg.engine.journal.spi.IntactRecords;
import io.mpreg.engine.journal.spi.JournalRecord;
import io.mpreg.engine.journal.spi.JournalState;
import io.mpreg.engine.journal.spi.JournalStatus;
import io.mpreg.engine.journal.spi.RecoveryReport;
import io.mpreg.engine.journal.spi.ReplayListener;
import io.mpreg.engine.journal.stream.StreamLogs;
import io.mpreg.engine.time.DurationHistogram;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A replicas' disk on the heap. A crash keeps the flushed operations and any number of the
 * following ones.
 */
public final class HeapDisk implements ReplicaDisk {
    private final Map<Long, JournalRecord> current = new HashMap<>();
    private final Map<Long, JournalRecord> durable = new HashMap<>();
    private final List<Runnable> unflushed = new ArrayList<>();
    private final int recordBytes;
    private long positions;
    private long flushes;
    private long operationsLeft = Long.MAX_VALUE;
    private Runnable onPowerLoss = () -> {};

    private boolean failing;
    private boolean doubtful;
    private long capacity = Long.MAX_VALUE;
    private int errorType;
    private int errorIn;
    private SimDisk streamDisk = new SimDisk();
    private SimDisk streamsAtPowerLoss;
    private StreamLogs streams;
    private JournalStatus status;
    private final Set<Long> damaged = new HashSet<>();
    private boolean damageFound;
    private final List<IntactRecords> setAside = new ArrayList<>();
    private int scrubs;
    private byte[] stamp = new byte[0];
    private final Map<Integer, byte[]> turns = new HashMap<>();

    /** Creates a disk whose record limit is also the interval of snapshots. */
    public HeapDisk(int recordBytes) {
        this.recordBytes = recordBytes;
    }

    /** Appends a node's records from a resource whose lines are node, type, header and body. */
    public HeapDisk load(String resource, String node) throws IOException {
        HexFormat hex = HexFormat.of();
        try (InputStream in = HeapDisk.class.getResourceAsStream(resource)) {
            new String(in.readAllBytes(), StandardCharsets.US_ASCII)
                    .lines()
                    .map(line -> line.split(",", -1))
                    .filter(fields -> fields[0].equals(node))
                    .forEach(
                            fields ->
                                    append(
                                            Integer.parseInt(fields[1]),
                                            hex.parseHex(fields[2]),
                                            hex.parseHex(fields[3])));
        }
        return this;
    }

    /** Makes the next flush report a failure, although it stores everything. */
    public synchronized void doubtNextFlush() {
        doubtful = true;
    }

    /**
     * Makes one later operation within a callback of MicroRaft throw an {@link OutOfMemoryError}.
     *
     * @param type the record type whose appends count; 0 for all operations
     * @param nth the number of the operation, from 1 on; 0 for none
     */
    public synchronized void runOutOfMemory(int type, int nth) {
        errorType = type;
        errorIn = nth;
    }

    public synchronized boolean awaitsError() {
        return errorIn > 0;
    }

    private static boolean isInMicroRaft() {
        return StackWalker.getInstance()
                .walk(
                        frames ->
                                frames.anyMatch(
                                        frame -> frame.getClassName().startsWith("io.microraft.")));
    }

    private void count(int type) {
        if (errorIn > 0
                && (errorType == 0 || errorType == type)
                && isInMicroRaft()
                && --errorIn == 0) {
            throw new OutOfMemoryError("simulated");
        }
    }

    /**
     * Damages the records that have a text. As in a journal, even a released one fails the next
     * start.
     */
    public synchronized void damage(String text) {
        current.values().stream()
                .filter(
                        one ->
                                StandardCharsets.ISO_8859_1
                                        .decode(one.body().duplicate())
                                        .toString()
                                        .contains(text))
                .forEach(one -> damaged.add(one.position()));
        assertThat(damaged).isNotEmpty();
    }

    /** Damages any record, or like a short file all from one on. */
    public synchronized void damage(Random random) {
        current.keySet().stream()
                .sorted()
                .skip(random.nextInt(Math.max(1, current.size())))
                .limit(random.nextBoolean() ? 1 : Long.MAX_VALUE)
                .forEach(damaged::add);
    }

    public synchronized boolean isWhole() {
        return damaged.isEmpty();
    }

    private MpregException corrupt() {
        damageFound = true;
        return MpregException.of(ErrorCode.STORAGE_CORRUPT, "a record is invalid");
    }

    @Override
    public synchronized Optional<String> scrub() {
        // It takes a while to get there.
        damageFound |= !damaged.isEmpty() && ++scrubs % 20 == 0;
        return Optional.of("a record is invalid").filter(any -> damageFound);
    }

    @Override
    public synchronized String setAside() {
        close();
        current.keySet().removeAll(damaged);
        setAside.add(new Remains(new HashMap<>(current)));
        Stream.of(current.values(), durable.values(), unflushed, damaged)
                .forEach(Collection::clear);
        damageFound = false;
        stamp = new byte[0];
        turns.clear();
        loseStreams();
        return "damaged-" + setAside.size();
    }

    private record Remains(Map<Long, JournalRecord> records) implements IntactRecords {
        @Override
        public void replay(ReplayListener replay) {
            records.values().forEach(replay::record);
        }

        @Override
        public Optional<JournalRecord> read(long position) {
            return Optional.ofNullable(records.get(position));
        }
    }

    @Override
    public synchronized List<IntactRecords> setAsideRecords() {
        return List.copyOf(setAside);
    }

    @Override
    public synchronized boolean hasSetAside() {
        return !setAside.isEmpty();
    }

    @Override
    public synchronized byte[] stamp() {
        return stamp;
    }

    @Override
    public synchronized void stamp(byte[] next) {
        stamp = operationsLeft >= 0 ? next : stamp;
    }

    @Override
    public synchronized byte[] turn(int copy) {
        return turns.getOrDefault(copy, new byte[0]);
    }

    @Override
    public synchronized void turn(int copy, byte[] bytes) {
        if (hasPower()) {
            turns.put(copy, bytes);
        }
    }

    @Override
    public synchronized long writes() {
        return positions;
    }

    public synchronized void failing(boolean fails) {
        failing = fails;
    }

    public synchronized void capacity(long bytes) {
        capacity = bytes;
    }

    /** Stores nothing after some further operations, and then runs an action. */
    public synchronized void losePowerAfter(int operations, Runnable action) {
        operationsLeft = operations;
        onPowerLoss = action;
    }

    /** Returns the disk as the next start finds it. */
    public synchronized HeapDisk afterCrash(Random random) {
        unflushed.subList(0, random.nextInt(unflushed.size() + 1)).forEach(Runnable::run);
        HeapDisk next = new HeapDisk(recordBytes);
        next.current.putAll(durable);
        next.durable.putAll(durable);
        next.positions = positions;
        next.damaged.addAll(damaged);
        next.setAside.addAll(setAside);
        next.stamp = stamp;
        next.turns.putAll(turns);
        if (streamsAtPowerLoss != null) {
            next.streamDisk = streamsAtPowerLoss;
        } else if (hasStreams()) {
            next.streamDisk = streamDisk.afterPowerLoss(random);
        }

        return next;
    }

    /** Returns the disk of the stream logs. */
    public synchronized SimDisk streamDisk() {
        return streamDisk;
    }

    /** Removes the stream logs of a node that does not run. */
    public synchronized void loseStreams() {
        streamDisk = new SimDisk();
    }

    public synchronized long liveBytes() {
        return current.values().stream()
                .mapToLong(one -> one.header().remaining() + one.body().remaining())
                .sum();
    }

    public synchronized long flushes() {
        return flushes;
    }

    private boolean hasPower() {
        if (failing) {
            throw MpregException.of(ErrorCode.STORAGE, "the disk has failed");
        }
        if (--operationsLeft == -1) {
            streamsAtPowerLoss = streamDisk.afterPowerLoss(new Random(positions));
            onPowerLoss.run();
        }
        return operationsLeft >= 0;
    }

    @Override
    public synchronized boolean exists() {
        return positions > 0;
    }

    @Override
    public synchronized void open(ReplayListener replay) {
        if (!damaged.isEmpty()) {
            throw corrupt();
        }
        current.values().forEach(replay::record);
    }

    @Override
    public synchronized long append(int type, byte[] header, byte[] body) {
        assertThat(header.length + body.length).isLessThanOrEqualTo(recordBytes);
        count(type);
        long position = ++positions;
        JournalRecord record =
                new JournalRecord(
                        position, position, type, ByteBuffer.wrap(header), ByteBuffer.wrap(body));
        if (hasPower()) {
            unflushed.add(() -> durable.put(position, record));
        }
        current.put(position, record);

        return position;
    }

    @Override
    public synchronized void release(long[] dead) {
        count(0);
        boolean stored = hasPower();
        for (long position : dead) {
            current.remove(position);
            if (stored) {
                unflushed.add(() -> durable.remove(position));
            }
        }
    }

    @Override
    public synchronized void flush() {
        count(0);
        flushes++;
        if (hasPower()) {
            unflushed.forEach(Runnable::run);
            unflushed.clear();
        }
        if (doubtful) {
            doubtful = false;
            throw MpregException.of(ErrorCode.STORAGE, "the disk has not confirmed a write");
        }
    }

    @Override
    public synchronized Optional<JournalRecord> read(long position) {
        if (damaged.contains(position) && current.containsKey(position)) {
            throw corrupt();
        }
        return Optional.ofNullable(current.get(position));
    }

    @Override
    public synchronized boolean isFull() {
        count(0);
        return capacity != Long.MAX_VALUE && liveBytes() > capacity;
    }

    /** Makes the disk report the status of a journal that is as full as the disk is now. */
    public synchronized void reportStatus() {
        RecoveryReport nothing = new RecoveryReport(0, 0, 0, 0, 0, "", Duration.ZERO);
        status =
                new JournalStatus(
                        isFull() ? JournalState.FULL : JournalState.OK,
                        "",
                        0,
                        0,
                        0,
                        0,
                        0,
                        0,
                        0,
                        0,
                        0,
                        0,
                        new DurationHistogram(),
                        0,
                        0,
                        0,
                        0,
                        nothing);
    }

    @Override
    public synchronized Optional<JournalStatus> status() {
        return Optional.ofNullable(status);
    }

    @Override
    public int maxRecordBytes() {
        return recordBytes;
    }

    @Override
    public synchronized boolean hasStreams() {
        return streams != null || !streamDisk.files().isEmpty();
    }

    @Override
    public synchronized StreamLogs streams() {
        if (streams == null) {
            streams = StreamLogs.open(streamDisk);
        }
        return streams;
    }

    @Override
    public synchronized void close() {
        if (streams != null) {
            streams.close();
            streams = null;
        }
    }
}
