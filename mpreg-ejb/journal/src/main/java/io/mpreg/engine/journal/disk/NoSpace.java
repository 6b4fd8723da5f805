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
 * Distinguishes a full disk or quota from a failing disk. Java exposes only the system's error
 * text.
 */
public final class NoSpace {

    /** The texts of Linux (glibc and musl), macOS, AIX and Windows. */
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

    /** A Linux device that is always full. */
    private static final Path FULL = Path.of("/dev/full");

    private NoSpace() {}

    /** Returns whether an operation failed for lack of space. */
    public static boolean caused(IOException failure) {
        String reason = reason(failure);
        return means(reason) || (!reason.isEmpty() && reason.equals(localizedText().orElse("")));
    }

    /**
     * Returns a failed write as one that {@link #caused} knows, if its disk lacks the room. The
     * system's text may be in any language.
     */
    static IOException confirmed(IOException failure, Path file, long bytes) {
        try {
            return !caused(failure) && Files.getFileStore(file).getUsableSpace() < bytes
                    ? new IOException(TEXTS.get(0) + ": " + failure.getMessage(), failure)
                    : failure;
        } catch (IOException unknown) {
            failure.addSuppressed(unknown);
            return failure;
        }
    }

    private static boolean means(String reason) {
        String text = reason.toLowerCase(Locale.ROOT);
        return TEXTS.stream().anyMatch(text::contains);
    }

    /** Returns the reason without the path that some messages start with. */
    private static String reason(IOException failure) {
        String reason =
                failure instanceof FileSystemException named
                        ? named.getReason()
                        : failure.getMessage();
        return reason == null ? "" : reason;
    }

    /** Returns the system's text in the locale of the server's user. */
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
