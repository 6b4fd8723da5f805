package io.mpreg.engine.queue;

import io.mpreg.engine.journal.disk.DiskFile;
import io.mpreg.engine.journal.disk.DiskTree;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * A folder on the heap, which never fails and loses nothing.
 *
 * <p><b>Threads.</b> Thread-safe, if one thread at a time changes a name.
 */
final class HeapFolder implements DiskTree {
    private final String name;

    /**
     * The files of the whole tree by path. A folder is an empty file whose path ends in a slash.
     */
    private final Map<String, HeapFile> files;

    HeapFolder() {
        this("", new ConcurrentSkipListMap<>());
    }

    private HeapFolder(String name, Map<String, HeapFile> files) {
        this.name = name;
        this.files = files;
    }

    /** Returns an independent copy. */
    HeapFolder copy() {
        Map<String, HeapFile> copies = new ConcurrentSkipListMap<>();
        files.forEach((path, file) -> copies.put(path, file.copy()));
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
    public HeapFile open(String file) throws IOException {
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
        HeapFile made = new HeapFile(new byte[(int) bytes]);
        files.put(name + file, made);
        return made;
    }

    @Override
    public void truncate(String file, long bytes) throws IOException {
        open(file).truncate((int) bytes);
    }

    @Override
    public void rename(String from, String to) throws IOException {
        files.put(name + to, open(from));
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
        files.putIfAbsent(name + folder + "/", new HeapFile(new byte[0]));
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

    /** A file that grows. */
    static final class HeapFile implements DiskFile {
        private byte[] bytes;
        private int size;

        private HeapFile(byte[] bytes) {
            this.bytes = bytes;
            this.size = bytes.length;
        }

        private synchronized HeapFile copy() {
            return new HeapFile(Arrays.copyOf(bytes, size));
        }

        private synchronized void truncate(int length) {
            size = Math.min(size, length);
            bytes = Arrays.copyOf(bytes, size);
        }

        @Override
        public synchronized int read(ByteBuffer into, long offset) {
            int from = (int) Math.min(offset, size);
            int count = Math.min(into.remaining(), size - from);
            into.put(bytes, from, count);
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
        }

        @Override
        public void force() {}

        @Override
        public synchronized long size() {
            return size;
        }

        @Override
        public void close() {}
    }
}
