package io.mpreg.engine.journal.disk;

import java.io.IOException;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The right to use a folder: a file lock keeps other processes out, a system property other
 * journals of this JVM.
 *
 * <p>POSIX takes all locks of a process on a file away as soon as the process closes any descriptor
 * of that file. So a second journal must not so much as open the lock file, and has to know before
 * that the folder is in use. Applications have class loaders of their own, and with them static
 * fields of their own; the system properties are the one table that all share. The name of the
 * property is the identity of the folder in its file system (device and inode), which links, bind
 * mounts and relative paths do not change; where there is none it is the real path.
 */
final class FolderLock implements Disk.Lock {

    private static final String FILE = "journal.lock";
    private static final String PROPERTY = "io.mpreg.journal.open.";

    /**
     * Channels of folders that a journal without the property has locked, such as one of an earlier
     * build of MPREG in another application. To close one would take the lock away.
     */
    private static final Map<String, AsynchronousFileChannel> KEPT = new ConcurrentHashMap<>();

    private final String property;
    private final AsynchronousFileChannel channel;

    private FolderLock(String property, AsynchronousFileChannel channel) {
        this.property = property;
        this.channel = channel;
    }

    /** Locks a folder; null if another journal uses it. */
    static @Nullable FolderLock of(Path folder) throws IOException {
        String property = PROPERTY + identity(folder);
        if (System.getProperties().putIfAbsent(property, folder.toString()) != null) {
            return null;
        }
        FolderLock lock = null;
        try {
            lock = lock(property, folder.resolve(FILE));
        } finally {
            if (lock == null) {
                System.clearProperty(property);
            }
        }
        return lock;
    }

    private static @Nullable FolderLock lock(String property, Path file) throws IOException {
        AsynchronousFileChannel channel = KEPT.remove(property);
        if (channel == null) {
            channel =
                    UninterruptibleChannels.open(
                            file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        }
        boolean open = false;
        try {
            open = channel.tryLock() != null;
        } catch (OverlappingFileLockException e) {
            KEPT.put(property, channel);
            return null;
        } finally {
            if (!open && !KEPT.containsKey(property)) {
                channel.close();
            }
        }
        return open ? new FolderLock(property, channel) : null;
    }

    private static Object identity(Path folder) throws IOException {
        Object key = Files.readAttributes(folder, BasicFileAttributes.class).fileKey();
        return key == null ? folder.toRealPath() : key;
    }

    @Override
    public void close() throws IOException {
        try {
            channel.close();
        } finally {
            // Last, so that nobody opens the file while it is locked.
            System.clearProperty(property);
        }
    }
}
