package io.mpreg.engine.journal.disk;

import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Tells a full disk, or a used quota, from one that fails. Java hands on only the text of the
 * system's error.
 */
public final class NoSpace {

    /** As Linux (glibc and musl), macOS, AIX and Windows say it. */
    private static final List<String> TEXTS =
            List.of(
                    "no space left on device",
                    "disk quota exceeded",
                    "disc quota exceeded",
                    "quota exceeded",
                    "storage quota was exceeded",
                    "not enough space on the disk",
                    "not enough space in the file system",
                    "the disk is full");

    /** A device of Linux that is always full. */
    private static final Path FULL = Path.of("/dev/full");

    private NoSpace() {}

    /** Whether an operation failed for want of space. */
    public static boolean caused(IOException failure) {
        String reason = reason(failure);
        return means(reason) || !reason.isEmpty() && reason.equals(localizedText().orElse(""));
    }

    private static boolean means(String reason) {
        String text = reason.toLowerCase(Locale.ROOT);
        return TEXTS.stream().anyMatch(text::contains);
    }

    /** The reason alone: the message of some exceptions begins with the path. */
    private static String reason(IOException failure) {
        String reason =
                failure instanceof FileSystemException named
                        ? named.getReason()
                        : failure.getMessage();
        return reason == null ? "" : reason;
    }

    /** The system's text in the language of the server's user, which need not be English. */
    private static Optional<String> localizedText() {
        if (!Files.exists(FULL) || Files.isRegularFile(FULL)) {
            return Optional.empty();
        }
        try (FileOutputStream full = new FileOutputStream(FULL.toFile())) {
            full.write(0);
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(reason(e));
        }
    }
}
