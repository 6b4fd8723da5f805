package io.mpreg.engine.journal.stream;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.engine.journal.disk.Disk;
import io.mpreg.engine.journal.disk.NoSpace;
import java.io.IOException;
import java.util.Map;

/** Creates the exceptions of a stream log, each with the problem, the folder and the remedy. */
final class StreamLogErrors {

    private StreamLogErrors() {}

    /** Creates the error for a failure that lasts until the next start. */
    static MpregException failed(Disk disk, String doing, IOException cause) {
        return of(
                ErrorCode.STORAGE,
                disk,
                "failed while " + doing,
                cause,
                "Look at the disk, then start the node again.");
    }

    /** Creates the error for an operation that may be repeated. */
    static MpregException refused(Disk disk, String done, IOException cause) {
        return NoSpace.caused(cause)
                ? of(
                        ErrorCode.STORAGE_FULL,
                        disk,
                        "cannot be " + done + ", the disk is full",
                        cause,
                        "Free space or lower the retention, then try again.")
                : of(
                        ErrorCode.STORAGE,
                        disk,
                        "cannot be " + done,
                        cause,
                        "Look at the disk, then try again.");
    }

    static MpregException newer(Disk disk, String file, int version) {
        return MpregException.of(
                ErrorCode.STORAGE_CORRUPT,
                subject(disk)
                        + "cannot be read: "
                        + file
                        + " has format version "
                        + version
                        + ", which a newer MPREG wrote. Start that version; nothing was changed.",
                Map.of("folder", disk.name(), "file", file),
                null);
    }

    static MpregException badBlock(Disk disk, String why) {
        return MpregException.of(
                ErrorCode.STORAGE_CORRUPT,
                subject(disk) + "refuses a block of another node: " + why + ". Copy it again.",
                Map.of("folder", disk.name()),
                null);
    }

    static MpregException tooLarge(Disk disk, long bytes, long free) {
        return MpregException.of(
                ErrorCode.STORAGE_FULL,
                "A stream of "
                        + bytes
                        + " bytes would take more than half of the "
                        + free
                        + " bytes that are free in "
                        + disk.name()
                        + ". Free space there, or lower the stream's retention.",
                Map.of("folder", disk.name()),
                null);
    }

    static MpregException closed(Disk disk) {
        return MpregException.of(ErrorCode.UNAVAILABLE, subject(disk) + "is closed.");
    }

    static String subject(Disk disk) {
        return "The stream log in " + disk.name() + " ";
    }

    private static MpregException of(
            ErrorCode code, Disk disk, String what, IOException cause, String remedy) {
        return MpregException.of(
                code,
                subject(disk) + what + ": " + cause + ". " + remedy,
                Map.of("folder", disk.name()),
                cause);
    }
}
