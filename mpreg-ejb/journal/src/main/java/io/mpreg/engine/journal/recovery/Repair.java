package io.mpreg.engine.journal.recovery;

import io.mpreg.engine.journal.disk.DamageException;
import io.mpreg.engine.journal.disk.Disk;
import io.mpreg.engine.journal.disk.DiskFile;
import io.mpreg.engine.journal.segment.RecordFormat;
import io.mpreg.engine.journal.segment.Segment;
import io.mpreg.engine.journal.segment.SegmentFiles;
import io.mpreg.engine.journal.segment.SegmentHeader;
import io.mpreg.engine.journal.segment.SegmentReader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Makes a damaged journal readable by overwriting the damage with gap records. All valid records
 * stay, and each original file is kept as a backup.
 *
 * <p><b>Threads.</b> Not thread-safe. The caller holds the folder lock.
 */
public final class Repair {

    private static final int CHUNK = 1 << 16;
    private static final int MAX_STEPS = 100_000;

    private final Disk disk;
    private final boolean keepOld;
    private final List<String> steps = new ArrayList<>();

    /**
     * Prepares a repair.
     *
     * @param keepOld whether to back up a file before changing it
     */
    public Repair(Disk disk, boolean keepOld) {
        this.disk = disk;
        this.keepOld = keepOld;
    }

    /**
     * Repairs all damage and returns a description of each step.
     *
     * @throws DamageException if the damage cannot be repaired
     */
    public List<String> run() throws IOException, DamageException {
        while (true) {
            List<Segment> opened = new ArrayList<>();
            try {
                JournalScan.of(disk, opened);
                return steps;
            } catch (DamageException e) {
                if (e.newer() || steps.size() >= MAX_STEPS) {
                    throw e;
                }
                repair(e, opened);
            } finally {
                for (Segment segment : opened) {
                    segment.close();
                }
            }
        }
    }

    private void repair(DamageException damage, List<Segment> opened)
            throws IOException, DamageException {
        String file = damage.file();
        if (!disk.list().contains(file)) {
            replace(file);
        } else if (damage.offset() < SegmentHeader.BYTES) {
            String aside = free(file + ".damaged");
            disk.rename(file, aside);
            disk.forceNames();
            steps.add(
                    file
                            + ": the header is not sound ("
                            + what(damage)
                            + "). The file is kept as "
                            + aside
                            + ".");
            replace(file);
        } else {
            Segment segment = null;
            for (Segment each : opened) {
                segment = each.name().equals(file) ? each : segment;
            }
            if (segment == null) {
                extend(damage);
            } else {
                skip(damage, segment);
            }
        }
    }

    /** Restores the size of a truncated file. */
    private void extend(DamageException damage) throws IOException, DamageException {
        backUp(damage.file());
        try (DiskFile file = disk.open(damage.file())) {
            ByteBuffer page = ByteBuffer.allocate(SegmentHeader.BYTES);
            file.read(page, 0);
            long capacity = page.getLong(40);
            if (file.size() >= capacity) {
                throw damage;
            }
            file.write(ByteBuffer.allocate(1), capacity - 1);
            file.force();
            steps.add(
                    damage.file()
                            + ": the file ends at "
                            + damage.offset()
                            + ", it gets its "
                            + capacity
                            + " bytes back; what was in them is lost.");
        }
    }

    /** Replaces a lost segment with an empty one. */
    private void replace(String name) throws IOException, DamageException {
        long number = SegmentHeader.number(name);
        SegmentHeader like = neighbour(number);
        if (like == null) {
            throw DamageException.in(disk, name, 0, "no sound segment is left beside it");
        }
        SegmentHeader header =
                new SegmentHeader(
                        number,
                        new SecureRandom().nextLong(),
                        like.journal(),
                        like.capacity(),
                        like.created(),
                        Math.min(number, like.oldest()),
                        0);
        if (disk.list().contains(SegmentFiles.PREPARING)) {
            disk.delete(SegmentFiles.PREPARING);
        }
        try (DiskFile file = disk.allocate(SegmentFiles.PREPARING, header.capacity())) {
            file.write(header.encode(), 0);
            int bytes = (int) header.capacity() - SegmentHeader.BYTES;
            putGap(file, header.salt(), SegmentHeader.BYTES, bytes, 0);
            file.force();
        }
        disk.rename(SegmentFiles.PREPARING, name);
        disk.forceNames();
        steps.add(name + ": a segment without records takes the place of the one that is lost.");
    }

    private @Nullable SegmentHeader neighbour(long number) throws IOException {
        SegmentHeader best = null;
        for (String name : disk.list().stream().filter(SegmentHeader::isSegment).toList()) {
            try (DiskFile file = disk.open(name)) {
                SegmentHeader header = SegmentHeader.read(disk, name, file);
                boolean nearer =
                        best == null
                                || Math.abs(header.number() - number)
                                        < Math.abs(best.number() - number);
                best = nearer ? header : best;
            } catch (DamageException e) {
                // This header is damaged too; try the next.
            }
        }
        return best;
    }

    /** Overwrites a damaged record with a gap that reaches to the next valid one. */
    private void skip(DamageException damage, Segment segment) throws IOException, DamageException {
        int from = (int) damage.offset();
        if (from > segment.capacity - RecordFormat.HEAD) {
            throw damage;
        }
        SegmentReader reader = new SegmentReader(segment, SegmentReader.buffer(segment.capacity));
        while (reader.end() < from && reader.next()) {
            // Advance to the damage.
        }
        long expected = reader.expected();
        int to = from + RecordFormat.ALIGN;
        while (to < segment.capacity && !(reader.mayFollow(to, expected) && reader.isValid(to))) {
            to += RecordFormat.ALIGN;
        }
        backUp(damage.file());
        putGap(segment.file, segment.header.salt(), from, to - from, expected);
        segment.file.force();
        steps.add(
                damage.file()
                        + ": "
                        + what(damage)
                        + ". "
                        + (to - from)
                        + " bytes from "
                        + from
                        + " on are skipped"
                        + (to >= segment.capacity ? ", to the end of the segment." : "."));
    }

    private static void putGap(DiskFile file, long salt, int from, int bytes, long expected)
            throws IOException {
        ByteBuffer gap = ByteBuffer.allocate(RecordFormat.HEAD);
        RecordFormat.head(
                gap,
                0,
                RecordFormat.HEAD,
                expected,
                RecordFormat.GAP,
                (byte) 0,
                0,
                bytes,
                expected);
        RecordFormat.seal(gap, 0, RecordFormat.HEAD, salt, from);
        file.write(gap, from);
    }

    private void backUp(String name) throws IOException {
        String aside = name + ".damaged";
        if (!keepOld || disk.list().contains(aside)) {
            return;
        }
        try (DiskFile from = disk.open(name);
                DiskFile to = disk.allocate(aside, from.size())) {
            ByteBuffer chunk = ByteBuffer.allocate(CHUNK);
            for (long at = 0; from.read(chunk.clear(), at) > 0; at += chunk.limit()) {
                to.write(chunk.flip(), at);
            }
            to.force();
        }
        disk.forceNames();
    }

    private String free(String name) throws IOException {
        List<String> taken = disk.list();
        String free = name;
        for (int i = 2; taken.contains(free); i++) {
            free = name + "." + i;
        }
        return free;
    }

    private static String what(DamageException damage) {
        String message = String.valueOf(damage.getMessage());
        String place = " at " + damage.offset() + ": ";
        return message.substring(message.indexOf(place) + place.length());
    }
}
