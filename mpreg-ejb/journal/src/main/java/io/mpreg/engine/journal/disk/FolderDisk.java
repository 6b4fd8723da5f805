package io.mpreg.engine.journal.disk;

import io.mpreg.api.spi.Advice;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A folder of the file system. */
public final class FolderDisk implements DiskTree {

    private static final int CHUNK = 1 << 20;

    private final Path folder;

    public FolderDisk(Path folder) {
        this.folder = folder.toAbsolutePath().normalize();
    }

    /** Opens a folder, creating it if necessary. */
    public static FolderDisk create(Path folder) throws IOException {
        FolderDisk disk = new FolderDisk(folder);
        if (!Files.isDirectory(disk.folder)) {
            Files.createDirectories(disk.folder, FilePermissions.ownFolder(disk.folder));
            Path parent = disk.folder.getParent();
            if (parent != null) {
                forceNames(parent);
            }
        }
        return disk;
    }

    @Override
    public String name() {
        return folder.toString();
    }

    @Override
    public @Nullable Lock lock() throws IOException {
        return FolderLock.of(folder);
    }

    /** Returns whether a journal holds the folder's lock. It creates no file. */
    public boolean isLocked() throws IOException {
        if (!Files.exists(folder.resolve(FolderLock.FILE))) {
            return false;
        }
        try (Lock probe = lock()) {
            return probe == null;
        }
    }

    @Override
    public List<String> list() throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(file -> file.getFileName().toString()).toList();
        }
    }

    @Override
    public DiskFile open(String file) throws IOException {
        return ChannelFile.open(folder.resolve(file));
    }

    @Override
    public DiskFile allocate(String file, long bytes) throws IOException {
        DiskFile made = ChannelFile.create(folder.resolve(file));
        boolean complete = false;
        try {
            ByteBuffer zeros = ByteBuffer.allocateDirect((int) Math.min(CHUNK, bytes));
            for (long at = 0; at < bytes; at += zeros.limit()) {
                zeros.clear().limit((int) Math.min(zeros.capacity(), bytes - at));
                made.write(zeros, at);
                zeros.flip();
            }
            made.force();
            complete = true;
        } finally {
            if (!complete) {
                made.close();
                Files.deleteIfExists(folder.resolve(file));
            }
        }
        return made;
    }

    @Override
    public DiskFile create(String file) throws IOException {
        return ChannelFile.create(folder.resolve(file));
    }

    @Override
    public void truncate(String file, long bytes) throws IOException {
        try (AsynchronousFileChannel channel =
                UninterruptibleChannels.open(folder.resolve(file), StandardOpenOption.WRITE)) {
            channel.truncate(bytes);
            channel.force(true);
        }
    }

    @Override
    public List<String> folders() throws IOException {
        return list().stream().filter(name -> Files.isDirectory(folder.resolve(name))).toList();
    }

    @Override
    public DiskTree folder(String name) {
        return new FolderDisk(folder.resolve(name));
    }

    @Override
    public void createFolder(String name) throws IOException {
        Path made = folder.resolve(name);
        if (!Files.isDirectory(made)) {
            Files.createDirectory(made, FilePermissions.ownFolder(made));
        }
    }

    @Override
    public void renameFolder(String from, String to) throws IOException {
        Files.move(folder.resolve(from), folder.resolve(to), StandardCopyOption.ATOMIC_MOVE);
    }

    @Override
    public void deleteFolder(String name) throws IOException {
        if (!Files.exists(folder.resolve(name))) {
            return;
        }
        try (Stream<Path> all = Files.walk(folder.resolve(name))) {
            for (Path path : all.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(path);
            }
        } catch (UncheckedIOException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    @Override
    public void rename(String from, String to) throws IOException {
        Path named = folder.resolve(to);
        Files.move(folder.resolve(from), named, StandardCopyOption.ATOMIC_MOVE);
        // Earlier versions created world-readable segments, and recycling keeps those files.
        FilePermissions.tighten(named);
    }

    @Override
    public boolean holds(String file, DiskFile opened) {
        return opened instanceof ChannelFile one && one.isAt(folder.resolve(file));
    }

    @Override
    public void delete(String file) throws IOException {
        Files.deleteIfExists(folder.resolve(file));
    }

    @Override
    public void forceNames() throws IOException {
        forceNames(folder);
    }

    @Override
    public long free() throws IOException {
        return Files.getFileStore(folder).getUsableSpace();
    }

    private static void forceNames(Path folder) throws IOException {
        try (AsynchronousFileChannel channel =
                UninterruptibleChannels.open(folder, StandardOpenOption.READ)) {
            channel.force(true);
        } catch (AccessDeniedException e) {
            // Windows cannot open folders; its file system orders name changes itself.
            if (!System.getProperty("os.name", "").startsWith("Windows")) {
                throw e;
            }
        } catch (IOException e) {
            // EINVAL, EBADF and ENOTSUP say that it cannot be done here, not that it has failed.
            if (!String.valueOf(e.getMessage())
                    .matches("(?is).*(invalid argument|bad file descriptor|not supported).*")) {
                throw e;
            }
            Advice.warn(
                    "folder sync",
                    "the file system of "
                            + folder
                            + " cannot sync a folder, so a power failure may lose new files; see docs/reference/platforms.md");
        }
    }
}
