package io.mpreg.engine.journal.disk;

import io.mpreg.engine.journal.segment.Segment;
import java.io.IOException;

/** A file of an open journal was deleted or replaced, so nothing written to it will be found. */
public final class MissingFileException extends IOException {

    private static final long serialVersionUID = 1L;

    /** Checks that a name still leads to the segment that has it. */
    public static void check(Disk disk, Segment segment) throws MissingFileException {
        if (!disk.holds(segment.name(), segment.file)) {
            throw new MissingFileException(segment.name());
        }
    }

    private MissingFileException(String file) {
        super(file + " was deleted or replaced while the node was running");
    }
}
