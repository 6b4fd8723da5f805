package io.mpreg.engine.journal;

import io.mpreg.engine.journal.disk.DiskFile;
import io.mpreg.engine.journal.disk.DiskTree;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/**
 * An in-memory disk that can fill up, fail, or crash at any operation. A crash loses any subset of
 * unforced writes or sectors. After a failed force it behaves like Linux: the data stays readable,
 * but no later force persists it. A file in a subfolder has the name {@code folder/file}.
 */
public final class SimDisk implements DiskTree {

    private static final int SECTOR = 512;

    private final Map<String, Node> names;
    private final List<Map<String, Node>> unforcedNames = new ArrayList<>();
    private final List<String> trace = new ArrayList<>();
    private boolean locked;
    private int openFiles;
    private long operations;
    private long reads;
    private long bytesRead;
    private long crashAt = Long.MAX_VALUE;
    private long failAt = Long.MAX_VALUE;
    private long capacity = Long.MAX_VALUE;
    private String failure = "Input/output error";
    private boolean copiesOnWrite;

    public SimDisk() {
        this(new TreeMap<>());
    }

    private SimDisk(Map<String, Node> names) {
        this.names = names;
        unforcedNames.add(new TreeMap<>(names));
    }

    /** Stops before the operation of that number, and does nothing from then on. */
    public void crashAt(long operation) {
        crashAt = operation;
    }

    /** Lets one operation fail. */
    public void failAt(long operation) {
        failAt = operation;
    }

    /** Lets one operation fail for a reason. */
    public void failAt(long operation, String reason) {
        failAt = operation;
        failure = reason;
    }

    /** Makes overwrites need free space. */
    public void copyOnWrite() {
        copiesOnWrite = true;
    }

    /** Has room for that many bytes. */
    public void capacity(long bytes) {
        capacity = bytes;
    }

    /** Returns the number of modifying operations. */
    public long operations() {
        return operations;
    }

    public long reads() {
        return reads;
    }

    public long bytesRead() {
        return bytesRead;
    }

    public boolean crashed() {
        return operations >= crashAt;
    }

    public List<String> trace() {
        return trace;
    }

    /** Returns the disk after a power loss. */
    public SimDisk afterPowerLoss(Random random) {
        Map<String, Node> left = unforcedNames.get(random.nextInt(unforcedNames.size()));
        int mood = random.nextInt(4);
        Map<String, Node> survived = new TreeMap<>();
        left.forEach((name, node) -> survived.put(name, node.afterPowerLoss(random, mood)));
        return new SimDisk(survived);
    }

    /** Returns the disk after a kill; unforced writes stay unforced. */
    public SimDisk afterKill() {
        SimDisk after = new SimDisk(names);
        after.unforcedNames.clear();
        after.unforcedNames.addAll(unforcedNames);
        after.capacity = capacity;
        after.copiesOnWrite = copiesOnWrite;
        return after;
    }

    /** Returns an independent copy. */
    public SimDisk copy() {
        Map<String, Node> copies = new TreeMap<>();
        names.forEach((name, node) -> copies.put(name, new Node(node.current.clone())));
        return new SimDisk(copies);
    }

    /** The bytes of a file, to be damaged. */
    public byte[] bytes(String file) {
        return names.get(file).current;
    }

    public void replace(String file, byte[] bytes) {
        names.put(file, new Node(bytes));
        unforcedNames.set(unforcedNames.size() - 1, new TreeMap<>(names));
    }

    public void remove(String file) {
        names.remove(file);
        unforcedNames.clear();
        unforcedNames.add(new TreeMap<>(names));
    }

    @Override
    public String name() {
        return "sim";
    }

    @Override
    public Lock lock() {
        if (locked) {
            return null;
        }
        locked = true;
        return () -> locked = false;
    }

    /** The names of all files. */
    public List<String> files() {
        return List.copyOf(names.keySet());
    }

    @Override
    public List<String> list() {
        return List.copyOf(names.keySet());
    }

    @Override
    public DiskFile open(String file) throws IOException {
        return new SimFile(file, node(file));
    }

    @Override
    public DiskFile allocate(String file, long bytes) throws IOException {
        step("allocate " + file);
        if (free() < bytes) {
            throw new IOException("No space left on device");
        }
        Node node = new Node(new byte[(int) bytes]);
        names.put(file, node);
        unforcedNames.add(new TreeMap<>(names));
        return new SimFile(file, node);
    }

    @Override
    public DiskFile create(String file) throws IOException {
        step("create " + file);
        if (names.containsKey(file)) {
            throw new FileAlreadyExistsException(file);
        }
        if (free() <= 0) {
            throw new IOException("No space left on device");
        }
        names.put(file, new Node(new byte[0]));
        unforcedNames.add(new TreeMap<>(names));
        return open(file);
    }

    @Override
    public void truncate(String file, long bytes) throws IOException {
        step("truncate " + file + " " + bytes);
        Node node = node(file);
        node.force();
        node.unforced.clear();
        node.current = Arrays.copyOf(node.current, (int) bytes);
        node.forced = Arrays.copyOf(node.forced, (int) bytes);
        node.forcedSize = (int) bytes;
    }

    @Override
    public List<String> folders() {
        return names.keySet().stream()
                .filter(name -> name.endsWith("/"))
                .map(name -> name.substring(0, name.length() - 1))
                .toList();
    }

    @Override
    public DiskTree folder(String name) {
        return new SimFolder(this, name + "/");
    }

    @Override
    public void createFolder(String name) throws IOException {
        if (!names.containsKey(name + "/")) {
            create(name + "/").close();
        }
    }

    @Override
    public void renameFolder(String from, String to) throws IOException {
        step("rename " + from + " " + to);
        if (names.containsKey(to + "/")) {
            throw new FileAlreadyExistsException(to);
        }
        for (String name : files()) {
            if (name.startsWith(from + "/")) {
                names.put(to + name.substring(from.length()), names.remove(name));
            }
        }
        unforcedNames.add(new TreeMap<>(names));
    }

    @Override
    public void deleteFolder(String name) throws IOException {
        List<String> all = files();
        for (int i = all.size() - 1; i >= 0; i--) {
            if (all.get(i).startsWith(name + "/")) {
                delete(all.get(i));
            }
        }
    }

    /** Returns the number of files that were opened and not closed. */
    public int openFiles() {
        return openFiles;
    }

    @Override
    public void rename(String from, String to) throws IOException {
        step("rename " + from + " " + to);
        if (names.containsKey(to)) {
            throw new IOException(to + " is there");
        }
        names.put(to, node(from));
        names.remove(from);
        unforcedNames.add(new TreeMap<>(names));
    }

    @Override
    public void delete(String file) throws IOException {
        step("delete " + file);
        names.remove(file);
        unforcedNames.add(new TreeMap<>(names));
    }

    @Override
    public void forceNames() throws IOException {
        step("force names");
        unforcedNames.clear();
        unforcedNames.add(new TreeMap<>(names));
    }

    @Override
    public boolean holds(String file, DiskFile opened) {
        return opened instanceof SimFile one && names.get(file) == one.node;
    }

    @Override
    public long free() {
        return capacity - names.values().stream().mapToLong(node -> node.current.length).sum();
    }

    private Node node(String file) throws IOException {
        Node node = names.get(file);
        if (node == null) {
            throw new NoSuchFileException(file);
        }
        return node;
    }

    private void step(String what) throws IOException {
        if (operations >= crashAt) {
            throw new IOException("the power is off");
        }
        trace.add(what);
        if (operations++ == failAt) {
            throw new IOException(failure);
        }
    }

    private record Write(int offset, byte[] bytes) {}

    private static final class Node {
        private byte[] forced;
        private byte[] current;
        private int forcedSize;
        private final List<Write> unforced = new ArrayList<>();

        Node(byte[] bytes) {
            forced = bytes.clone();
            current = bytes;
            forcedSize = bytes.length;
        }

        /*
         * Persists only the writes since the last force.
         */
        void force() {
            forcedSize = forced.length;
            for (Write write : unforced) {
                System.arraycopy(write.bytes, 0, forced, write.offset, write.bytes.length);
            }
        }

        Node afterPowerLoss(Random random, int mood) {
            byte[] left = forced.clone();
            for (Write write : unforced) {
                int fate = mood < 3 ? mood : random.nextInt(3);
                for (int at = 0; at < write.bytes.length; ) {
                    int next = Math.min(write.bytes.length, sectorEnd(write.offset + at, at));
                    if (fate == 0 || (fate == 1 && random.nextBoolean())) {
                        System.arraycopy(write.bytes, at, left, write.offset + at, next - at);
                    }
                    at = next;
                }
            }
            if (forcedSize < left.length && random.nextBoolean()) {
                left = Arrays.copyOf(left, forcedSize + random.nextInt(left.length - forcedSize));
            }
            return new Node(left);
        }

        private static int sectorEnd(int place, int at) {
            return at + SECTOR - place % SECTOR;
        }
    }

    private final class SimFile implements DiskFile {
        private final String name;
        private final Node node;

        SimFile(String name, Node node) {
            this.name = name;
            this.node = node;
            openFiles++;
        }

        @Override
        public int read(ByteBuffer into, long offset) throws IOException {
            if (crashed()) {
                throw new IOException("the power is off");
            }
            int bytes = (int) Math.max(0, Math.min(into.remaining(), size() - offset));
            into.put(node.current, (int) Math.min(offset, size()), bytes);
            reads++;
            bytesRead += bytes;
            return bytes;
        }

        @Override
        public void write(ByteBuffer from, long offset) throws IOException {
            step("write " + name + " " + offset + " " + from.remaining());
            if (copiesOnWrite && free() < from.remaining()) {
                throw new IOException("No space left on device");
            }
            long growth = offset + from.remaining() - size();
            if (growth > 0 && growth > free()) {
                long fits = from.remaining() - growth + Math.max(0, free());
                store(from.slice(from.position(), (int) Math.max(0, fits)), offset);
                throw new IOException("No space left on device");
            }
            store(from, offset);
        }

        private void store(ByteBuffer from, long offset) {
            byte[] bytes = new byte[from.remaining()];
            from.get(bytes);
            if (offset + bytes.length > node.current.length) {
                node.current = Arrays.copyOf(node.current, (int) offset + bytes.length);
                node.forced = Arrays.copyOf(node.forced, node.current.length);
            }
            System.arraycopy(bytes, 0, node.current, (int) offset, bytes.length);
            node.unforced.add(new Write((int) offset, bytes));
        }

        @Override
        public void force() throws IOException {
            try {
                step("force " + name);
            } catch (IOException e) {
                if (!crashed()) {
                    node.unforced.clear();
                }
                throw e;
            }
            node.force();
            node.unforced.clear();
        }

        @Override
        public long size() {
            return node.current.length;
        }

        @Override
        public void close() {
            openFiles--;
        }
    }
}
