package io.mpreg.engine.journal;

import io.mpreg.engine.journal.disk.DiskFile;
import io.mpreg.engine.journal.disk.DiskTree;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.List;

/** A subfolder of a {@link SimDisk}: the files whose names have a prefix. */
record SimFolder(SimDisk disk, String prefix) implements DiskTree {

    @Override
    public String name() {
        return disk.name() + "/" + prefix;
    }

    @Override
    public Lock lock() {
        // The lock of the disk is the journal's.
        return () -> {};
    }

    @Override
    public List<String> list() throws IOException {
        if (!disk.files().contains(prefix)) {
            throw new NoSuchFileException(prefix);
        }
        return own(disk.files());
    }

    @Override
    public DiskFile open(String file) throws IOException {
        return disk.open(prefix + file);
    }

    @Override
    public DiskFile allocate(String file, long bytes) throws IOException {
        return disk.allocate(prefix + file, bytes);
    }

    @Override
    public DiskFile create(String file) throws IOException {
        disk.open(prefix).close();
        return disk.create(prefix + file);
    }

    @Override
    public void truncate(String file, long bytes) throws IOException {
        disk.truncate(prefix + file, bytes);
    }

    @Override
    public void rename(String from, String to) throws IOException {
        disk.rename(prefix + from, prefix + to);
    }

    @Override
    public void delete(String file) throws IOException {
        disk.delete(prefix + file);
    }

    @Override
    public void forceNames() throws IOException {
        disk.forceNames();
    }

    @Override
    public boolean holds(String file, DiskFile opened) {
        return disk.holds(prefix + file, opened);
    }

    @Override
    public long free() {
        return disk.free();
    }

    @Override
    public List<String> folders() {
        return own(disk.folders());
    }

    @Override
    public DiskTree folder(String name) {
        return disk.folder(prefix + name);
    }

    @Override
    public void createFolder(String name) throws IOException {
        disk.createFolder(prefix + name);
    }

    @Override
    public void renameFolder(String from, String to) throws IOException {
        disk.renameFolder(prefix + from, prefix + to);
    }

    @Override
    public void deleteFolder(String name) throws IOException {
        disk.deleteFolder(prefix + name);
    }

    private List<String> own(List<String> names) {
        return names.stream()
                .filter(name -> name.startsWith(prefix))
                .map(name -> name.substring(prefix.length()))
                .filter(name -> !name.isEmpty() && !name.contains("/"))
                .toList();
    }
}
