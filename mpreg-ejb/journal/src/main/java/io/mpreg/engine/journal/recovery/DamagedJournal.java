package io.mpreg.engine.journal.recovery;

import io.mpreg.engine.journal.disk.DamageException;
import io.mpreg.engine.journal.disk.Disk;
import io.mpreg.engine.journal.disk.DiskFile;
import io.mpreg.engine.journal.segment.RecordFormat;
import io.mpreg.engine.journal.segment.Segment;
import io.mpreg.engine.journal.segment.SegmentHeader;
import io.mpreg.engine.journal.segment.SegmentReader;
import io.mpreg.engine.journal.spi.IntactRecords;
import io.mpreg.engine.journal.spi.JournalRecord;
import io.mpreg.engine.journal.spi.ReplayListener;
import java.io.IOException;
import java.lang.System.Logger;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A damaged journal as a repair would leave it. It changes no file, and keeps none open.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class DamagedJournal implements IntactRecords {

    private static final Logger LOG = System.getLogger(DamagedJournal.class.getName());
    private static final int READ_BYTES = 4096;

    private final Disk disk;
    private ByteBuffer buffer = SegmentReader.buffer(READ_BYTES);

    public DamagedJournal(Disk folder) throws IOException {
        disk = new OverlayDisk(folder);
    }

    @Override
    public synchronized void replay(ReplayListener replay) {
        List<Segment> opened = new ArrayList<>();
        try {
            try {
                new Repair(disk, false).run();
                JournalScan scan = JournalScan.of(disk, opened);
                if (scan != null) {
                    Recovery.replayLive(scan.chain(), replay);
                }
            } finally {
                for (Segment segment : opened) {
                    segment.close();
                }
            }
        } catch (IOException | DamageException e) {
            LOG.log(Logger.Level.WARNING, "{0} cannot be read: {1}", disk.name(), e.getMessage());
        }
    }

    @Override
    public synchronized Optional<JournalRecord> read(long position) {
        String name = SegmentHeader.name(RecordFormat.segment(position));
        try (DiskFile file = disk.open(name)) {
            SegmentReader reader =
                    new SegmentReader(
                            new Segment(SegmentHeader.read(disk, name, file), file), buffer);
            boolean valid = reader.seek(RecordFormat.offset(position));
            buffer = reader.reuse();
            return valid ? Optional.of(copy(reader.entry())) : Optional.empty();
        } catch (IOException | DamageException gone) {
            return Optional.empty();
        }
    }

    private static JournalRecord copy(JournalRecord borrowed) {
        return new JournalRecord(
                borrowed.position(),
                borrowed.sequence(),
                borrowed.type(),
                copy(borrowed.header()),
                copy(borrowed.body()));
    }

    private static ByteBuffer copy(ByteBuffer borrowed) {
        return ByteBuffer.allocate(borrowed.remaining()).put(borrowed).flip();
    }
}
