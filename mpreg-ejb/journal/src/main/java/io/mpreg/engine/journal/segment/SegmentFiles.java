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
 * Creates, recycles and deletes segment files. A file gets its segment name only after its header
 * is forced, so an invalid header always means later damage.
 *
 * <p><b>Threads.</b> Not thread-safe.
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

    /** Sets the journal id for new segments. */
    public void journal(long id) {
        journal = id;
    }

    /** Deletes the file of an interrupted preparation. */
    public void clear() throws IOException {
        if (disk.list().contains(PREPARING)) {
            disk.delete(PREPARING);
        }
    }

    /** Records that the file system needs free space even for overwriting. */
    public void copiesOnWrite() {
        headroom = (long) JournalSettings.RESERVE * settings.segmentBytes();
    }

    /**
     * Returns the reason why no segment can be added, or null.
     *
     * @param bytes the current size of all segments
     */
    public @Nullable MpregStorageException shortage(long bytes) throws IOException {
        long after = bytes + settings.segmentBytes();
        if (settings.maxBytes() > 0 && after > settings.maxBytes()) {
            return JournalErrors.full(disk, "its limit is " + settings.maxBytes() + " bytes");
        }
        long free = disk.free();
        return free < settings.segmentBytes() + headroom
                ? JournalErrors.full(disk, "the disk has " + free + " bytes left")
                : null;
    }

    /** Returns whether the disk is known to have no room for a further segment. */
    public boolean isCrowded() {
        try {
            return disk.free() < settings.segmentBytes() + headroom;
        } catch (IOException unknown) {
            return false;
        }
    }

    /** Returns the size that segments of a present size can reach. */
    public long capacity(long bytes) {
        long limit = settings.maxBytes() > 0 ? settings.maxBytes() : Long.MAX_VALUE;
        try {
            return bytes + Math.min(limit - bytes, disk.free());
        } catch (IOException unknown) {
            return limit;
        }
    }

    /** Makes a new segment; null if that is not possible at present, see {@link #lastShortage}. */
    public @Nullable Segment create(long number, long oldest, long safe) throws IOException {
        try {
            if (!finishDeletion()) {
                shortage = JournalErrors.full(disk, "a segment cannot be deleted yet");
                return null;
            }
            clear();
            DiskFile file = disk.allocate(PREPARING, settings.segmentBytes());
            return named(file, number, settings.segmentBytes(), oldest, safe);
        } catch (IOException e) {
            shortage =
                    NoSpace.caused(e)
                            ? JournalErrors.full(
                                    disk, "a segment cannot be created: " + e.getMessage())
                            : JournalErrors.unprepared(disk, e);
            return null;
        }
    }

    /** Returns the reason why {@link #create} failed. */
    public MpregStorageException lastShortage() {
        return shortage == null
                ? JournalErrors.full(disk, "a segment cannot be created")
                : shortage;
    }

    /**
     * Turns a dropped segment into a spare. Without space for that, removes it and returns null.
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

    /** Returns whether a segment has the configured size. */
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
     * Finishes a deletion that lacked space. No other segment may go before that, because numbers
     * must stay consecutive.
     *
     * @return false if space is still lacking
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
