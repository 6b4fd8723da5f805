package io.mpreg.engine.registry.local;

import io.mpreg.engine.consensus.spi.ReplicaDisk;
import io.mpreg.engine.journal.spi.IntactRecords;
import io.mpreg.engine.journal.spi.JournalRecord;
import io.mpreg.engine.journal.spi.JournalStatus;
import io.mpreg.engine.journal.spi.ReplayListener;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The one journal of a node's copy and of its log as a voter. As a {@link ReplicaDisk} it shows
 * only the latter. It makes no file before the first write.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class RegistryDisk implements ReplicaDisk {
    private final ReplicaDisk journal;

    // Guarded by this.
    private final List<JournalRecord> votersRecords = new ArrayList<>();
    private boolean opened;

    private volatile LongSupplier otherWrites = () -> 0;
    private volatile Function<Supplier<String>, String> aroundSetAside = Supplier::get;

    public RegistryDisk(ReplicaDisk journal) {
        this.journal = journal;
    }

    /** Opens the journal if it exists, and replays the records of the copy. */
    synchronized void replayCopy(ReplayListener copy) {
        if (journal.exists()) {
            journal.open(
                    record -> {
                        if (record.type() == RegistryLog.TYPE) {
                            copy.record(record);
                        } else {
                            votersRecords.add(
                                    new JournalRecord(
                                            record.position(),
                                            record.sequence(),
                                            record.type(),
                                            ByteBuffer.wrap(bytes(record.header())),
                                            ByteBuffer.wrap(bytes(record.body()))));
                        }
                    });
            opened = true;
        }
    }

    synchronized ReplicaDisk forWriting() {
        if (!opened) {
            journal.open(record -> {});
            opened = true;
        }
        return journal;
    }

    static byte[] bytes(ByteBuffer buffer) {
        byte[] bytes = new byte[buffer.remaining()];
        buffer.duplicate().get(bytes);
        return bytes;
    }

    @Override
    public synchronized boolean exists() {
        return !votersRecords.isEmpty();
    }

    @Override
    public synchronized void open(ReplayListener replay) {
        forWriting();
        votersRecords.forEach(replay::record);
        votersRecords.clear();
    }

    @Override
    public long append(int type, byte[] header, byte[] body) {
        return journal.append(type, header, body);
    }

    @Override
    public void release(long[] positions) {
        journal.release(positions);
    }

    @Override
    public void flush() {
        journal.flush();
    }

    @Override
    public Optional<JournalRecord> read(long position) {
        return journal.read(position);
    }

    @Override
    public boolean isFull() {
        return journal.isFull();
    }

    @Override
    public int maxRecordBytes() {
        return journal.maxRecordBytes();
    }

    @Override
    public Optional<JournalStatus> status() {
        return journal.status();
    }

    @Override
    public Optional<String> scrub() {
        return journal.scrub();
    }

    /** Lets the copy, which is whole in memory, store itself anew when the journal is set aside. */
    void aroundSetAside(Function<Supplier<String>, String> copy) {
        aroundSetAside = copy;
    }

    @Override
    public String setAside() {
        return aroundSetAside.apply(this::setJournalAside);
    }

    private synchronized String setJournalAside() {
        votersRecords.clear();
        opened = false;
        return journal.setAside();
    }

    @Override
    public List<IntactRecords> setAsideRecords() {
        return journal.setAsideRecords();
    }

    @Override
    public boolean hasSetAside() {
        return journal.hasSetAside();
    }

    @Override
    public long writes() {
        return journal.writes() + otherWrites.getAsLong();
    }

    @Override
    public long companionSequence() {
        return otherWrites.getAsLong();
    }

    /** Lets the stamp of this journal also stand for a store that has none. */
    public void countAlso(LongSupplier writes) {
        otherWrites = writes;
    }

    @Override
    public byte[] stamp() {
        return journal.stamp();
    }

    @Override
    public void stamp(byte[] bytes) {
        journal.stamp(bytes);
    }

    @Override
    public byte[] turn(int copy) {
        return journal.turn(copy);
    }

    @Override
    public void turn(int copy, byte[] bytes) {
        journal.turn(copy, bytes);
    }

    @Override
    public void close() {
        journal.close();
    }
}
