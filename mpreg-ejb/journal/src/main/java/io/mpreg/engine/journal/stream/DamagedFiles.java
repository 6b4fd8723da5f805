package io.mpreg.engine.journal.stream;

import io.mpreg.api.ErrorCode;
import io.mpreg.engine.journal.disk.Disk;
import java.lang.System.Logger;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * The files of one log that were found damaged or missing, each logged once.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class DamagedFiles {

    private static final Logger LOG = System.getLogger(DamagedFiles.class.getName());

    private final Disk disk;

    /** The offset after each file, by its name. */
    private final Map<String, Long> ends = new ConcurrentSkipListMap<>();

    DamagedFiles(Disk disk) {
        this.disk = disk;
    }

    /** Notes the file that has, or should have, the offsets from a base to an end. */
    void found(long base, long end, String what) {
        String name = StreamFileFormat.name(base, StreamFileFormat.RECORDS);
        if (ends.putIfAbsent(name, end) == null) {
            warn(
                    name
                            + " "
                            + what
                            + ". A replicated stream fetches it again by itself. Otherwise readers skip the messages that it has lost;"
                            + " if you have a backup, stop the node and put the file back.");
        }
    }

    void warn(String what) {
        LOG.log(
                Logger.Level.WARNING,
                "{0}: {1}is damaged: {2}",
                ErrorCode.STORAGE_CORRUPT.id(),
                StreamLogErrors.subject(disk),
                what);
    }

    /** Returns the names of those files that are still retained. */
    List<String> names(long first) {
        if (ends.isEmpty()) {
            return List.of();
        }
        ends.values().removeIf(end -> end <= first);
        return List.copyOf(ends.keySet());
    }

    /** Returns the first offset of each of those files. */
    List<Long> offsets() {
        return ends.keySet().stream().map(DamagedFiles::base).toList();
    }

    void mended(long from, long to) {
        ends.keySet().removeIf(name -> base(name) >= from && base(name) < to);
    }

    private static long base(String name) {
        return StreamFileFormat.base(name, StreamFileFormat.RECORDS);
    }
}
