package io.mpreg.engine.journal.maintenance;

import io.mpreg.engine.journal.disk.Disk;
import io.mpreg.engine.journal.disk.MissingFileException;
import io.mpreg.engine.journal.log.AppendLog;
import io.mpreg.engine.journal.segment.Segment;
import io.mpreg.engine.journal.segment.SegmentChain;
import io.mpreg.engine.time.Clock;
import java.util.List;

/**
 * Checks every second that the segments are still in their folder. Open files keep working after a
 * deletion, but their records are lost at the next start.
 *
 * <p><b>Threads.</b> Used only by the thread that renames segments.
 */
final class FolderWatch {

    private static final long EVERY_NANOS = 1_000_000_000;

    /** Segments per check; the next check continues with the rest. */
    private static final int MAX_SEGMENTS = 256;

    private final Disk disk;
    private final AppendLog log;
    private final Clock clock;
    private long lastCheck;
    private int next;

    FolderWatch(Disk disk, AppendLog log, Clock clock) {
        this.disk = disk;
        this.log = log;
        this.clock = clock;
        this.lastCheck = clock.nanos();
    }

    /** Checks the segments if a check is due. */
    void check() throws MissingFileException {
        long now = clock.nanos();
        if (now - lastCheck < EVERY_NANOS) {
            return;
        }
        lastCheck = now;
        checkHead();
        List<Segment> all = log.with(SegmentChain::all);
        for (int i = Math.min(MAX_SEGMENTS, all.size()); i > 0; i--) {
            next = next < all.size() ? next : 0;
            all.get(next++).checkPresent(disk);
        }
    }

    /** Checks the head, before another segment is added behind it. */
    void checkHead() throws MissingFileException {
        log.with(SegmentChain::head).checkPresent(disk);
    }
}
