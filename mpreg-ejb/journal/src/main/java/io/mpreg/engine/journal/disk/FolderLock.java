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
 * An exclusive lock on a folder. A file lock excludes other processes, and a system property
 * excludes other journals in this JVM.
 *
 * <p>POSIX drops all of a process's locks on a file when the process closes any descriptor of that
 * file, so a second journal must not even open the lock file. A static field cannot prevent that,
 * because applications have their own class loaders; system properties are shared by all. The
 * property name holds the folder's device and inode, which links, bind mounts and relative paths do
 * not change. Without such an identity it holds the real path.
 */
final class FolderLock implements Disk.Lock {

    static final String FILE = "journal.lock";
    private static final String PROPERTY = "io.mpreg.journal.open.";

    /**
     * Channels of folders locked by a journal that does not set the property, such as an earlier
     * MPREG in another application. Closing such a channel would drop that journal's lock.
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
            // Clear the property last, so that no journal opens the file while it is locked.
            System.clearProperty(property);
        }
    }
}
