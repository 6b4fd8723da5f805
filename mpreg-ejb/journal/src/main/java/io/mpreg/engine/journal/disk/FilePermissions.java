package io.mpreg.engine.journal.disk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/**
 * Permissions of new files and folders: owner only, because records hold application data. File
 * systems without POSIX permissions keep their own rules.
 */
final class FilePermissions {

    private static final Set<PosixFilePermission> FILE =
            PosixFilePermissions.fromString("rw-------");
    private static final Set<PosixFilePermission> FOLDER =
            PosixFilePermissions.fromString("rwx------");
    private static final FileAttribute<?>[] NONE = new FileAttribute<?>[0];

    private FilePermissions() {}

    static FileAttribute<?>[] ownFile(Path path) {
        return attributes(path, FILE);
    }

    static FileAttribute<?>[] ownFolder(Path path) {
        return attributes(path, FOLDER);
    }

    /** Restricts a recycled file to its owner. A file of another owner stays unchanged. */
    static void tighten(Path file) {
        if (isPosix(file)) {
            try {
                Files.setPosixFilePermissions(file, FILE);
            } catch (IOException e) {
                // A mount may have fixed permissions; the journal still works.
            }
        }
    }

    private static FileAttribute<?>[] attributes(Path path, Set<PosixFilePermission> permissions) {
        return isPosix(path)
                ? new FileAttribute<?>[] {PosixFilePermissions.asFileAttribute(permissions)}
                : NONE;
    }

    private static boolean isPosix(Path path) {
        return path.getFileSystem().supportedFileAttributeViews().contains("posix");
    }
}
