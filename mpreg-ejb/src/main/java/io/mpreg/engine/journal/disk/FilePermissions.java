package io.mpreg.engine.journal.disk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/**
 * Permissions of new files and folders: for the user of the server only, since records hold what
 * applications send. File systems without POSIX permissions keep their own rules.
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

    /** Takes a file that is used anew away from others; one of another owner stays as it is. */
    static void tighten(Path file) {
        if (isPosix(file)) {
            try {
                Files.setPosixFilePermissions(file, FILE);
            } catch (IOException e) {
                // A mount may have fixed permissions; the journal works all the same.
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
