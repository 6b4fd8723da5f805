package io.mpreg.engine.journal.segment;

import io.mpreg.api.MpregStorageException;
import io.mpreg.engine.journal.disk.Disk;
import io.mpreg.engine.journal.disk.DiskFile;
import io.mpreg.engine.journal.disk.JournalErrors;
import io.mpreg.engine.journal.disk.NoSpace;
import io.mpreg.engine.journal.spi.JournalSettings;
import io.mpreg.engine.time.Clock;
import java.io.IOException;
import java.security.SecureRandom;
import org.jspecify.annotations.Nullable;

/**
 * Makes files into segments. A file has its name in the chain only when its header is on stable
 * storage, so a header that is not sound was damaged later.
 *
 * <p><b>Threads.</b> For one thread at a time.
 */
public final class SegmentFiles {

    /** The name of a file that is about to become a segment. */
    public static final String PREPARING = "preparing.tmp";

    private final Disk disk;
    private final JournalSettings settings;
    private final Clock clock;
    private final SecureRandom random = new SecureRandom();
    private long journal = random.nextLong();
    private @Nullable MpregStorageException shortage;
    private @Nullable String undeleted;
    private volatile long headroom;

    public SegmentFiles(Disk disk, JournalSettings settings, Clock clock) {
        this.disk = disk;
        this.settings = settings;
        this.clock = clock;
    }

    /** Says which journal it is about. */
    public void journal(long id) {
        journal = id;
    }

    /** Removes what an interrupted preparation left. */
    public void clear() throws IOException {
        if (disk.list().contains(PREPARING)) {
            disk.delete(PREPARING);
        }
    }

    /** Notes that the file system needs free space also for what is written over. */
    public void copiesOnWrite() {
        headroom = (long) JournalSettings.RESERVE * settings.segmentBytes();
    }

    /**
     * Why there can be no further segment; null if nothing is known against it.
     *
     * @param bytes what all segments take now
     */
    public @Nullable MpregStorageException shortage(long bytes) throws IOException {
        long after = bytes + settings.segmentBytes();
        if (settings.maxBytes() > 0 && after > settings.maxBytes()) {
            return JournalErrors.full(disk, "it may have " + settings.maxBytes() + " bytes");
        }
        long free = disk.free();
        return free < settings.segmentBytes() + headroom
                ? JournalErrors.full(disk, "the disk has " + free + " bytes left")
                : null;
    }

    /** Makes a new segment; null if that is not possible at present, see {@link #lastShortage}. */
    public @Nullable Segment create(long number, long oldest, long safe) throws IOException {
        try {
            if (!finishDeletion()) {
                shortage = JournalErrors.full(disk, "a deleted segment still has its place");
                return null;
            }
            clear();
            DiskFile file = disk.allocate(PREPARING, settings.segmentBytes());
            return named(file, number, settings.segmentBytes(), oldest, safe);
        } catch (IOException e) {
            shortage =
                    NoSpace.caused(e)
                            ? JournalErrors.full(
                                    disk, "a segment cannot be made: " + e.getMessage())
                            : JournalErrors.unprepared(disk, e);
            return null;
        }
    }

    /** Why {@link #create} made nothing. */
    public MpregStorageException lastShortage() {
        return shortage == null ? JournalErrors.full(disk, "a segment cannot be made") : shortage;
    }

    /**
     * Makes a segment that left the chain into a new one; null if there was no space for that, then
     * it is removed.
     */
    public @Nullable Segment recycle(Segment dead, long number, long oldest, long safe)
            throws IOException {
        boolean renamed = false;
        try {
            clear();
            disk.rename(dead.name(), PREPARING);
            renamed = true;
            disk.forceNames();
            return named(dead.file, number, dead.capacity, oldest, safe);
        } catch (IOException e) {
            if (!NoSpace.caused(e)) {
                throw e;
            }
            dead.close();
            if (!renamed) {
                delete(dead);
            }
            return null;
        }
    }

    /** Whether a segment has the size that new ones have. */
    public boolean fits(Segment segment) {
        return segment.capacity == settings.segmentBytes();
    }

    /**
     * Removes a segment that left the chain.
     *
     * @throws IOException also if there is still no space to finish the removal of another one
     */
    public void delete(Segment dead) throws IOException {
        dead.close();
        if (!finishDeletion()) {
            throw new IOException("No space left on device to delete " + undeleted);
        }
        undeleted = dead.name();
        finishDeletion();
    }

    /**
     * Finishes the last removal if there was no space for it. Before that, no other segment may go:
     * their numbers must stay without gaps.
     *
     * @return false if there still is none
     */
    public boolean finishDeletion() throws IOException {
        if (undeleted == null) {
            return true;
        }
        try {
            disk.delete(undeleted);
            disk.forceNames();
            undeleted = null;
            return true;
        } catch (IOException e) {
            if (!NoSpace.caused(e)) {
                throw e;
            }
            return false;
        }
    }

    private Segment named(DiskFile file, long number, int bytes, long oldest, long safe)
            throws IOException {
        String name = SegmentHeader.name(number);
        boolean named = false;
        boolean complete = false;
        try {
            SegmentHeader header =
                    new SegmentHeader(
                            number,
                            random.nextLong(),
                            journal,
                            bytes,
                            clock.millis(),
                            oldest,
                            safe);
            file.write(header.encode(), 0);
            file.force();
            disk.rename(PREPARING, name);
            named = true;
            disk.forceNames();
            complete = true;
            return new Segment(header, file);
        } finally {
            if (!complete) {
                file.close();
                if (named) {
                    disk.delete(name);
                }
            }
        }
    }
}
