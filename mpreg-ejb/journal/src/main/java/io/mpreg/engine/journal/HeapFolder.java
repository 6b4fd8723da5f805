package io.mpreg.engine.journal;

import io.mpreg.engine.journal.disk.DiskFile;
import io.mpreg.engine.journal.disk.DiskTree;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.UnaryOperator;

/**
 * A folder on the heap, which never fails. A crash loses the writes that were not forced.
 *
 * <p><b>Threads.</b> Thread-safe, if one thread at a time changes a name.
 */
public final class HeapFolder implements DiskTree {
    private static final byte[] ZEROS = new byte[8192];

    private final String name;

    /**
     * The files of the whole tree by path. A folder is an empty file whose path ends in a slash.
     */
    private final Map<String, HeapFile> files;

    public HeapFolder() {
        this("", new ConcurrentSkipListMap<>());
    }

    private HeapFolder(String name, Map<String, HeapFile> files) {
        this.name = name;
        this.files = files;
    }

    /** Returns an independent copy. */
    public HeapFolder copy() {
        return copy(HeapFile::copy);
    }

    /** Returns an independent copy without the writes that were not forced. */
    public HeapFolder afterCrash() {
        return copy(HeapFile::afterCrash);
    }

    private HeapFolder copy(UnaryOperator<HeapFile> copier) {
        Map<String, HeapFile> copies = new ConcurrentSkipListMap<>();
        files.forEach((path, file) -> copies.put(path, copier.apply(file)));
        return new HeapFolder(name, copies);
    }

    @Override
    public String name() {
        return "heap/" + name;
    }

    @Override
    public Lock lock() {
        return () -> {};
    }

    @Override
    public List<String> list() throws IOException {
        if (!name.isEmpty() && !files.containsKey(name)) {
            throw new NoSuchFileException(name());
        }
        return below("").stream().filter(path -> path.matches("[^/]+")).toList();
    }

    @Override
    public List<String> folders() {
        return below("").stream()
                .filter(path -> path.matches("[^/]+/"))
                .map(path -> path.substring(0, path.length() - 1))
                .toList();
    }

    /* Returns the paths from this folder on that have a prefix. */
    private List<String> below(String prefix) {
        return files.keySet().stream()
                .filter(path -> path.startsWith(name + prefix))
                .map(path -> path.substring(name.length()))
                .toList();
    }

    @Override
    public DiskFile open(String file) throws IOException {
        return find(file);
    }

    private HeapFile find(String file) throws IOException {
        HeapFile found = files.get(name + file);
        if (found == null) {
            throw new NoSuchFileException(name() + file);
        }
        return found;
    }

    @Override
    public DiskFile create(String file) {
        return allocate(file, 0);
    }

    @Override
    public DiskFile allocate(String file, long bytes) {
        HeapFile made = new HeapFile(new byte[0], (int) bytes);
        files.put(name + file, made);
        return made;
    }

    @Override
    public void truncate(String file, long bytes) throws IOException {
        find(file).truncate((int) bytes);
    }

    @Override
    public void rename(String from, String to) throws IOException {
        files.put(name + to, find(from));
        delete(from);
    }

    @Override
    public void delete(String file) {
        files.remove(name + file);
    }

    @Override
    public void forceNames() {}

    @Override
    public boolean holds(String file, DiskFile opened) {
        return opened.equals(files.get(name + file));
    }

    @Override
    public long free() {
        return Long.MAX_VALUE;
    }

    @Override
    public DiskTree folder(String folder) {
        return new HeapFolder(name + folder + "/", files);
    }

    @Override
    public void createFolder(String folder) {
        files.putIfAbsent(name + folder + "/", new HeapFile(new byte[0], 0));
    }

    @Override
    public void renameFolder(String from, String to) throws IOException {
        for (String path : below(from + "/")) {
            rename(path, to + path.substring(from.length()));
        }
    }

    @Override
    public void deleteFolder(String folder) {
        below(folder + "/").forEach(this::delete);
    }

    /** A file that grows. The zeros after its last written byte take no memory. */
    private static final class HeapFile implements DiskFile {
        private byte[] bytes;
        private int size;
        private byte[] forced;
        private int forcedSize;
        private int unforcedFrom = Integer.MAX_VALUE;
        private int unforcedTo;

        private HeapFile(byte[] content, int size) {
            this.bytes = content.clone();
            this.size = size;
            this.forced = content.clone();
            this.forcedSize = size;
        }

        private synchronized HeapFile copy() {
            return new HeapFile(bytes, size);
        }

        private synchronized HeapFile afterCrash() {
            return new HeapFile(forced, forcedSize);
        }

        private synchronized void truncate(int length) {
            size = Math.min(size, length);
            force();
            bytes = Arrays.copyOf(bytes, Math.min(size, bytes.length));
            forced = bytes.clone();
        }

        @Override
        public synchronized int read(ByteBuffer into, long offset) {
            int from = (int) Math.min(offset, size);
            int count = Math.min(into.remaining(), size - from);
            int written = Math.max(0, Math.min(count, bytes.length - from));
            into.put(bytes, Math.min(from, bytes.length), written);
            for (int left = count - written; left > 0; left -= ZEROS.length) {
                into.put(ZEROS, 0, Math.min(left, ZEROS.length));
            }
            return count;
        }

        @Override
        public synchronized void write(ByteBuffer from, long offset) {
            int end = (int) offset + from.remaining();
            if (end > bytes.length) {
                bytes = Arrays.copyOf(bytes, Math.max(end, 2 * bytes.length));
            }
            from.get(bytes, (int) offset, from.remaining());
            size = Math.max(size, end);
            unforcedFrom = Math.min(unforcedFrom, (int) offset);
            unforcedTo = Math.max(unforcedTo, end);
        }

        @Override
        public synchronized void force() {
            if (forced.length < bytes.length) {
                forced = Arrays.copyOf(forced, bytes.length);
            }
            if (unforcedFrom < unforcedTo) {
                System.arraycopy(
                        bytes, unforcedFrom, forced, unforcedFrom, unforcedTo - unforcedFrom);
            }
            forcedSize = size;
            unforcedFrom = Integer.MAX_VALUE;
            unforcedTo = 0;
        }

        @Override
        public synchronized long size() {
            return size;
        }

        @Override
        public void close() {}
    }
}
