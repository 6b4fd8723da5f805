package io.mpreg.engine.journal.disk;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregStorageException;
import java.io.IOException;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Makes the errors of a journal: what, where, what to do. */
public final class JournalErrors {

    private JournalErrors() {}

    /** A read, write or force failed. */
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

    /** Files of an open journal are gone. */
    private static MpregStorageException missing(Disk disk, IOException cause) {
        return of(
                ErrorCode.STORAGE,
                "The journal in "
                        + disk.name()
                        + " takes no messages any more: "
                        + cause.getMessage()
                        + ". Stop the node, put the folder back from a backup if you have one, and"
                        + " start the node again; what was only in the deleted files is lost.",
                Map.of("folder", disk.name()),
                cause);
    }

    /** No segment can be prepared, for another reason than want of space. */
    public static MpregStorageException unprepared(Disk disk, IOException cause) {
        return of(
                ErrorCode.STORAGE,
                "The journal in "
                        + disk.name()
                        + " cannot make a further file: "
                        + (cause.getMessage() == null ? cause : cause.getMessage())
                        + ". It tries again every second, and goes on by itself.",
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
                        + ". Consume messages or free space; it goes on by itself.",
                Map.of("folder", disk.name(), "reason", why),
                null);
    }

    /** There is no space to begin with. */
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
                Map.of("file", damage.file(), "offset", damage.offset()),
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
