package io.mpreg.engine.journal;

import io.mpreg.engine.journal.disk.DiskFile;
import io.mpreg.engine.journal.disk.DiskTree;
import io.mpreg.engine.journal.disk.FolderDisk;
import io.mpreg.engine.journal.disk.JournalErrors;
import io.mpreg.engine.journal.recovery.DamagedJournal;
import io.mpreg.engine.journal.spi.IntactRecords;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The folder of a journal of replicas within the data folder, with its stamp, its turn and its
 * damaged predecessors.
 */
public record StoreFolder(DiskTree data, String name) {
    private static final String STAMP = "stamp";
    private static final String TURN = "turn-";
    private static final String DAMAGED = ".damaged-";
    private static final int MAX_STAMP_BYTES = 64 << 10;

    private interface Access<T> {
        T run() throws IOException;
    }

    public static StoreFolder of(Path folder) {
        return new StoreFolder(
                new FolderDisk(folder.toAbsolutePath().resolveSibling("")),
                String.valueOf(folder.getFileName()));
    }

    /** Gives the folder a free name, and returns its path. */
    public String setAside() {
        return access(
                "being set aside",
                () -> {
                    List<String> taken = data.folders();
                    String free =
                            IntStream.iterate(1, number -> number + 1)
                                    .mapToObj(number -> name + DAMAGED + number)
                                    .filter(one -> !taken.contains(one))
                                    .findFirst()
                                    .orElseThrow();
                    data.renameFolder(name, free);
                    data.forceNames();
                    return data.folder(free).name();
                });
    }

    public boolean hasSetAside() {
        try {
            return data.folders().stream().anyMatch(one -> one.startsWith(name + DAMAGED));
        } catch (IOException withoutADataFolder) {
            return false;
        }
    }

    /** Returns the journals that were set aside and are still there. */
    public List<IntactRecords> setAsideRecords() {
        return access(
                "reading its damaged predecessors",
                () -> {
                    List<IntactRecords> all = new ArrayList<>();
                    for (String folder : data.folders()) {
                        if (folder.startsWith(name + DAMAGED)) {
                            all.add(new DamagedJournal(data.folder(folder)));
                        }
                    }
                    return all;
                });
    }

    public byte[] stamp() {
        return read(STAMP);
    }

    public void stamp(byte[] bytes) {
        write(STAMP, bytes);
    }

    public byte[] turn(int copy) {
        return read(TURN + copy);
    }

    public void turn(int copy, byte[] bytes) {
        write(TURN + copy, bytes);
    }

    private byte[] read(String fileName) {
        try (DiskFile file = data.folder(name).open(fileName)) {
            ByteBuffer bytes = ByteBuffer.allocate((int) Math.min(file.size(), MAX_STAMP_BYTES));
            file.read(bytes, 0);
            return bytes.array();
        } catch (IOException withoutTheFile) {
            return new byte[0];
        }
    }

    private void write(String fileName, byte[] bytes) {
        DiskTree folder = data.folder(name);
        access(
                "writing its " + fileName,
                () -> {
                    boolean exists = folder.list().contains(fileName);
                    try (DiskFile file = exists ? folder.open(fileName) : folder.create(fileName)) {
                        file.write(ByteBuffer.wrap(bytes), 0);
                        file.force();
                    }
                    if (!exists) {
                        folder.forceNames();
                    }
                    return true;
                });
    }

    private <T> T access(String doing, Access<T> access) {
        try {
            return access.run();
        } catch (IOException e) {
            throw JournalErrors.failed(data.folder(name), doing, e);
        }
    }
}
