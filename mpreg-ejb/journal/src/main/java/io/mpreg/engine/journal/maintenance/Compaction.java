package io.mpreg.engine.journal.maintenance;

import io.mpreg.api.MpregException;
import io.mpreg.api.MpregLimitException;
import io.mpreg.engine.journal.disk.DamageException;
import io.mpreg.engine.journal.disk.Disk;
import io.mpreg.engine.journal.log.AppendLog;
import io.mpreg.engine.journal.log.JournalWriter;
import io.mpreg.engine.journal.segment.RecordFormat;
import io.mpreg.engine.journal.segment.Segment;
import io.mpreg.engine.journal.segment.SegmentReader;
import io.mpreg.engine.journal.spi.JournalRecord;
import io.mpreg.engine.journal.spi.Relocation;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Moves the live records of the oldest segment to the head. A record exists twice until that
 * segment is dropped. The copy names its origin, and recovery treats the origin as dead.
 *
 * <p><b>Threads.</b> Not thread-safe.
 */
final class Compaction {

    private final AppendLog log;
    private final JournalWriter writer;
    private final Relocation relocation;
    private long[] from = new long[256];
    private long[] to = new long[256];
    private int count;
    private @Nullable ByteBuffer buffer;
    private long budget;
    private long releases = -1;
    private volatile long moved;

    Compaction(AppendLog log, JournalWriter writer, Relocation relocation) {
        this.log = log;
        this.writer = writer;
        this.relocation = relocation;
    }

    long moved() {
        return moved;
    }

    /**
     * Returns whether a pass over all segments is unfinished, or records were released since it
     * began.
     */
    boolean worthwhile(int segments, long released) {
        if (budget <= 0 && released != releases) {
            budget = segments;
            releases = released;
        }
        return budget > 0;
    }

    /**
     * Empties a segment as far as there is room for its records elsewhere.
     *
     * @return whether it is empty now
     */
    @SuppressWarnings("NonAtomicVolatileUpdate") // There is only one writer.
    boolean run(Disk disk, Segment segment) throws IOException, DamageException {
        budget--;
        count = 0;
        AppendWaiter last = null;
        boolean complete = true;
        ByteBuffer through = buffer == null ? SegmentReader.buffer(segment.capacity) : buffer;
        SegmentReader reader = new SegmentReader(segment, through);
        int offset = nextLive(segment, 0);
        while (complete && offset >= 0) {
            if (!reader.seek(offset)) {
                throw DamageException.in(disk, segment.name(), offset, "the record is invalid");
            }
            AppendWaiter waiter = new AppendWaiter();
            complete = move(reader.entry(), waiter);
            boolean moving = complete && count > 0 && from[count - 1] == reader.position();
            last = moving ? waiter : last;
            offset = nextLive(segment, offset + RecordFormat.ALIGN);
        }
        buffer = reader.reuse();
        if (last != null && !last.await(writer)) {
            return false;
        }
        for (int i = 0; i < count; i++) {
            relocation.moved(from[i], to[i]);
        }
        moved += count;
        return complete;
    }

    private int nextLive(Segment segment, int from) {
        return log.with(chain -> segment.nextLive(from));
    }

    /** Moves a record; false if there is no room for it. */
    private boolean move(JournalRecord entry, AppendWaiter waiter) {
        while (true) {
            try {
                long position = log.move(entry, waiter);
                if (position >= 0) {
                    note(entry.position(), position);
                }
                return true;
            } catch (MpregLimitException e) {
                if (!writer.round(true)) {
                    return false;
                }
            } catch (MpregException e) {
                return false;
            }
        }
    }

    private void note(long old, long now) {
        if (count == from.length) {
            from = Arrays.copyOf(from, count * 2);
            to = Arrays.copyOf(to, count * 2);
        }
        from[count] = old;
        to[count++] = now;
    }
}
