package io.mpreg.engine.journal.disk;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregStorageException;
import io.mpreg.engine.journal.spi.StorageDamage;
import java.io.IOException;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Creates the journal's exceptions, each with the problem, the folder and the remedy. */
public final class JournalErrors {

    private JournalErrors() {}

    public static MpregStorageException failed(Disk disk, String doing, IOException cause) {
        if (cause instanceof MissingFileException) {
            return missing(disk, cause);
        }
        return of(
                ErrorCode.STORAGE,
                JournalMessages.failed(disk, doing, cause),
                Map.of("folder", disk.name()),
                cause);
    }

    /** Creates the error for deleted files of an open journal. */
    private static MpregStorageException missing(Disk disk, IOException cause) {
        return of(
                ErrorCode.STORAGE,
                "The journal in "
                        + disk.name()
                        + " no longer accepts messages: "
                        + cause.getMessage()
                        + ". Stop the node, put the folder back from a backup if you have one, and"
                        + " start the node again; data that was only in the deleted files is lost.",
                Map.of("folder", disk.name()),
                cause);
    }

    /** Creates the error for a segment that cannot be prepared although there is space. */
    public static MpregStorageException unprepared(Disk disk, IOException cause) {
        return of(
                ErrorCode.STORAGE,
                "The journal in "
                        + disk.name()
                        + " cannot create another file: "
                        + (cause.getMessage() == null ? cause : cause.getMessage())
                        + ". It retries every second and resumes automatically.",
                Map.of("folder", disk.name()),
                cause);
    }

    public static MpregStorageException full(Disk disk, String why) {
        return of(
                ErrorCode.STORAGE_FULL,
                "The journal in "
                        + disk.name()
                        + " is full: "
                        + why
                        + ". Consume messages or free space; it resumes automatically.",
                Map.of("folder", disk.name(), "reason", why),
                null);
    }

    /** Creates the error for a disk that is too full to open the journal. */
    public static MpregStorageException unopened(Disk disk, String why) {
        return of(
                ErrorCode.STORAGE_FULL,
                "The journal in "
                        + disk.name()
                        + " cannot be opened, the disk is full: "
                        + why
                        + ". Free space, then start the node again.",
                Map.of("folder", disk.name(), "reason", why),
                null);
    }

    public static MpregStorageException locked(Disk disk) {
        return of(
                ErrorCode.STORAGE_LOCKED,
                JournalMessages.locked(disk),
                Map.of("folder", disk.name()),
                null);
    }

    public static MpregStorageException corrupt(DamageException damage) {
        return of(
                ErrorCode.STORAGE_CORRUPT,
                JournalMessages.damaged(damage),
                damage.newer()
                        ? Map.of(
                                "file",
                                damage.file(),
                                "offset",
                                damage.offset(),
                                StorageDamage.NEWER,
                                true)
                        : Map.of("file", damage.file(), "offset", damage.offset()),
                null);
    }

    public static MpregException closed(Disk disk) {
        return MpregException.of(
                ErrorCode.UNAVAILABLE, "The journal in " + disk.name() + " is closed.");
    }

    static MpregStorageException of(
            ErrorCode code, String message, Map<String, ?> details, @Nullable Throwable cause) {
        return (MpregStorageException) MpregException.of(code, message, details, cause);
    }
}
