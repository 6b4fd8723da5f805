package io.mpreg.engine.journal.stream;

import io.mpreg.api.MpregException;
import io.mpreg.engine.journal.disk.Disk;
import io.mpreg.engine.journal.disk.DiskTree;
import io.mpreg.engine.journal.disk.FolderDisk;
import io.mpreg.engine.journal.disk.JournalErrors;
import java.io.IOException;
import java.lang.System.Logger;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * A folder of stream logs, each in a subfolder that is named by its key. The logs share at most
 * {@value #DESCRIPTORS} open files, their buffers and a cache of indexes.
 *
 * <p><b>Threads.</b> Thread-safe. It has no thread of its own, and its methods wait for the disk.
 */
public final class StreamLogs implements AutoCloseable {

    private static final Logger LOG = System.getLogger(StreamLogs.class.getName());
    private static final int DESCRIPTORS = 256;
    private static final Pattern KEY = Pattern.compile("[A-Za-z0-9_-]{1,128}");

    /** The suffix of a folder that is being deleted, so that no crash leaves half a log. */
    private static final String DELETED = ".deleted";

    /** The suffix of a folder that a release up to 0.4.0 was copying from another node. */
    private static final String STAGED = ".staged";

    /** The suffix of a folder whose stream the node does not know. */
    private static final String UNKNOWN = ".unknown";

    private final DiskTree root;
    private final Disk.Lock lock;
    private final OpenFiles descriptors;
    private final BlockPool blocks = new BlockPool();
    private final IndexFiles indexes = new IndexFiles(blocks);
    private final Set<String> keys = new TreeSet<>();
    private final Map<String, StreamLog> open = new HashMap<>();
    private boolean closed;

    private StreamLogs(DiskTree root, Disk.Lock lock, int descriptors) {
        this.root = root;
        this.lock = lock;
        this.descriptors = new OpenFiles(descriptors);
    }

    /**
     * Opens and locks a folder, creating it if necessary. It opens no log.
     *
     * @throws io.mpreg.api.MpregStorageException {@code MPREG-3003} if it is already open; {@code
     *     MPREG-3001} or {@code MPREG-3004} if it cannot be read or created
     */
    public static StreamLogs open(Path folder) {
        try {
            return open(FolderDisk.create(folder));
        } catch (IOException e) {
            throw StreamLogErrors.refused(new FolderDisk(folder), "opened", e);
        }
    }

    /** Opens and locks a folder that exists, like {@link #open(Path)}. */
    public static StreamLogs open(DiskTree root) {
        try {
            return open(root, DESCRIPTORS);
        } catch (IOException e) {
            throw StreamLogErrors.refused(root, "opened", e);
        }
    }

    static StreamLogs open(DiskTree root, int descriptors) throws IOException {
        Disk.Lock lock = root.lock();
        if (lock == null) {
            throw JournalErrors.locked(root);
        }
        StreamLogs logs = new StreamLogs(root, lock, descriptors);
        try {
            for (String name : root.folders()) {
                if (KEY.matcher(name).matches()) {
                    logs.keys.add(name);
                } else if (name.endsWith(DELETED) || name.endsWith(STAGED)) {
                    root.deleteFolder(name);
                }
            }
        } catch (IOException e) {
            logs.close();
            throw e;
        }
        return logs;
    }

    /** Returns the keys of all logs, open or not. */
    public synchronized List<String> list() {
        return List.copyOf(keys);
    }

    /**
     * Returns the log of a key, and opens or creates it the first time. On a full disk a new log
     * begins without room.
     *
     * @param key up to 128 letters, digits, hyphens and underscores; case may not count
     * @throws io.mpreg.api.MpregStorageException {@code MPREG-3002} if it has a newer format;
     *     {@code MPREG-3001} or {@code MPREG-3004} if it cannot be read or recovered
     */
    public synchronized StreamLog open(String key) {
        check(key);
        StreamLog log = open.get(key);
        if (log == null) {
            log = openFolder(key);
            keys.add(key);
            open.put(key, log);
        }
        return log;
    }

    /**
     * Checks the space for the copy of another node's log.
     *
     * @param bytes its size, which may take half of the free space, so that the other logs go on
     * @throws io.mpreg.api.MpregStorageException {@code MPREG-3004} if it is larger
     */
    public synchronized void checkRoom(long bytes) {
        checkOpen();
        try {
            if (bytes > root.free() / 2) {
                throw StreamLogErrors.tooLarge(root, bytes, root.free());
            }
        } catch (IOException e) {
            throw StreamLogErrors.refused(root, "created", e);
        }
    }

    /** Forces and closes a log if it is open. Its files stay. */
    public synchronized void close(String key) {
        StreamLog log = open.remove(key);
        if (log == null) {
            return;
        }
        try {
            if (log.needsForce()) {
                log.force();
            }
        } catch (MpregException e) {
            // The write-ahead store still has everything that is not forced.
            LOG.log(Logger.Level.WARNING, "{0}", e.getMessage());
        } finally {
            log.close();
        }
    }

    /** Closes a log and deletes it durably, if it exists. A crash leaves all of it or nothing. */
    public synchronized void delete(String key) {
        check(key);
        StreamLog log = open.remove(key);
        if (log != null) {
            log.close();
        }
        try {
            if (root.folders().contains(key)) {
                root.deleteFolder(key + DELETED);
                root.renameFolder(key, key + DELETED);
            }
            root.forceNames();
            keys.remove(key);
            root.deleteFolder(key + DELETED);
        } catch (IOException e) {
            throw StreamLogErrors.refused(root.folder(key), "deleted", e);
        }
    }

    /**
     * Gives a log that is not open a name that no start reads or removes.
     *
     * @return its new folder
     */
    public synchronized String setAside(String key) {
        check(key);
        try {
            String name = key + UNKNOWN;
            for (int i = 2; root.folders().contains(name); i++) {
                name = key + UNKNOWN + i;
            }
            root.renameFolder(key, name);
            keys.remove(key);
            root.forceNames();
            return root.folder(name).name();
        } catch (IOException e) {
            throw StreamLogErrors.refused(root.folder(key), "renamed", e);
        }
    }

    /** Forces and closes all logs, then unlocks the folder. */
    @Override
    public synchronized void close() {
        if (closed) {
            return;
        }
        closed = true;
        List.copyOf(open.keySet()).forEach(this::close);
        try {
            lock.close();
        } catch (IOException e) {
            LOG.log(Logger.Level.WARNING, "cannot unlock " + root.name(), e);
        }
    }

    private void check(String key) {
        if (!KEY.matcher(key).matches()) {
            throw new IllegalArgumentException("the key must match " + KEY + ", was " + key);
        }
        checkOpen();
    }

    private void checkOpen() {
        if (closed) {
            throw StreamLogErrors.closed(root);
        }
    }

    private StreamLog openFolder(String name) {
        return new StreamLog(
                new StreamFolder(root, name, root.folder(name), descriptors, blocks, indexes));
    }
}
