package io.mpreg.engine.admin.backup;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.engine.backup.BackupReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.System.Logger;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The file of a backup in the folder of uploads. It may arrive in parts, because servers and
 * proxies limit the body of a request.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class UploadedFile {

    /** The size of a file that arrives in one part. */
    static final long UNDECLARED = 0;

    private static final Logger LOG = System.getLogger(UploadedFile.class.getName());
    private static final String SUFFIX = ".upload";
    private static final int BUFFER_BYTES = 1 << 20;

    /** The space that an upload leaves to the journals. */
    private static final long RESERVE_BYTES = 64 << 20;

    final Path path;
    private final Path folder;
    private final long size;
    private final AtomicLong received = new AtomicLong();

    /** Creates an empty file, which only the server's user can read. */
    UploadedFile(Path folder, long size) {
        this.folder = folder;
        this.size = size;
        try {
            this.path = Files.createTempFile(Files.createDirectories(folder), null, SUFFIX);
        } catch (IOException e) {
            throw failure(e);
        }
    }

    /** Removes the uploads of an earlier run. */
    static void clear(Path folder) {
        if (Files.isDirectory(folder)) {
            try (DirectoryStream<Path> left =
                    Files.newDirectoryStream(folder, file -> file.toString().endsWith(SUFFIX))) {
                left.forEach(UploadedFile::delete);
            } catch (IOException e) {
                LOG.log(Logger.Level.WARNING, "the uploads in " + folder + " cannot be listed", e);
            }
        }
    }

    static void checkRoom(Path folder, long bytes) {
        if (bytes > MemberSurvey.usable(folder) - RESERVE_BYTES) {
            throw MpregException.of(
                    ErrorCode.STORAGE_FULL,
                    "the backup is larger than the free space of this node's data folder, where it must be verified; make room, or use another node");
        }
    }

    /** Reads up to a number of bytes of a request's body. */
    static byte[] read(InputStream body, int most) {
        try {
            return body.readNBytes(most);
        } catch (IOException e) {
            throw MpregRequestException.field("body", "it did not arrive whole");
        }
    }

    long received() {
        return received.get();
    }

    /** Adds a part. After the last one it verifies the file, and returns its contents. */
    synchronized Optional<VerifiedBackup> append(long offset, InputStream part) {
        if (offset != received() || (offset > 0 && offset >= size)) {
            throw MpregException.of(
                    ErrorCode.CONFLICT,
                    "the upload has "
                            + received()
                            + " bytes, and takes no part at offset "
                            + offset);
        }
        try (OutputStream out = Files.newOutputStream(path, StandardOpenOption.APPEND)) {
            for (byte[] bytes = read(part, BUFFER_BYTES);
                    bytes.length > 0;
                    bytes = read(part, BUFFER_BYTES)) {
                if (size != UNDECLARED && received() + bytes.length > size) {
                    throw MpregRequestException.field(
                            "body", "the file exceeds its size of " + size);
                }
                checkRoom(folder, bytes.length);
                out.write(bytes);
                received.addAndGet(bytes.length);
            }
            return received() < size ? Optional.empty() : Optional.of(verify());
        } catch (IOException e) {
            throw failure(e);
        }
    }

    private VerifiedBackup verify() throws IOException {
        try (InputStream stored = Files.newInputStream(path)) {
            return new VerifiedBackup(new BackupReader(stored));
        }
    }

    private MpregException failure(IOException cause) {
        return MpregException.of(
                ErrorCode.STORAGE,
                "the backup cannot be stored in " + folder + ": " + cause.getMessage(),
                Map.of(),
                cause);
    }

    void delete() {
        delete(path);
    }

    private static void delete(Path file) {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            LOG.log(Logger.Level.WARNING, "the uploaded backup " + file + " cannot be deleted", e);
        }
    }
}
