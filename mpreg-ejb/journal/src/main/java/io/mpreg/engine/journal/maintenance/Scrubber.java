package io.mpreg.engine.journal.maintenance;

import io.mpreg.engine.journal.disk.DamageException;
import io.mpreg.engine.journal.disk.Disk;
import io.mpreg.engine.journal.log.AppendLog;
import io.mpreg.engine.journal.segment.Segment;
import io.mpreg.engine.journal.segment.SegmentChain;
import io.mpreg.engine.journal.segment.SegmentHeader;
import io.mpreg.engine.journal.segment.SegmentReader;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Reads the files of an open journal in small steps, and finds the damage that its next start would
 * find.
 *
 * <p><b>Threads.</b> For one thread at a time.
 */
public final class Scrubber {
    private static final int BUFFER_BYTES = 64 << 10;

    private final Disk disk;
    private final AppendLog log;
    private long suspect;
    private long number;
    private int offset = SegmentHeader.BYTES;

    public Scrubber(Disk disk, AppendLog log) {
        this.disk = disk;
        this.log = log;
    }

    /** Checks about a number of bytes, and returns whether that has completed a pass. */
    public boolean step(int bytes) throws IOException, DamageException {
        int left = bytes;
        for (Segment segment : log.with(SegmentChain::all)) {
            if (segment.number() < number || !segment.pin()) {
                continue;
            }
            try {
                if (segment.number() > number) {
                    number = segment.number();
                    offset = SegmentHeader.BYTES;
                }
                left -= check(segment, left);
            } catch (IOException | DamageException e) {
                // A spare may just have been deleted, or a last mark overwritten. Damage is there
                // again.
                if (suspect == number) {
                    throw e;
                }
                suspect = number;
                offset = SegmentHeader.BYTES;
                return false;
            } finally {
                segment.unpin();
            }
            if (left <= 0) {
                return false;
            }
        }
        number = 0;
        suspect = 0;
        return true;
    }

    private int check(Segment segment, int bytes) throws IOException, DamageException {
        SegmentHeader.read(disk, segment.name(), segment.file);
        int from = offset;
        int end = segment.written();
        SegmentReader reader = new SegmentReader(segment, ByteBuffer.allocate(BUFFER_BYTES));
        while (offset < end && offset - from < bytes) {
            if (!reader.seek(offset)) {
                throw DamageException.in(disk, segment.name(), offset, "the record is invalid");
            }
            offset += reader.size();
        }
        return offset - from;
    }
}
