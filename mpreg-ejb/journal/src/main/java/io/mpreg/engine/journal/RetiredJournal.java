package io.mpreg.engine.journal;

import io.mpreg.engine.journal.disk.DiskTree;
import io.mpreg.engine.journal.disk.FolderDisk;
import io.mpreg.engine.journal.disk.JournalErrors;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The folder of a journal that an earlier release has written, and whose records move elsewhere. It
 * stays whole until they all have, and then disappears at once.
 */
public final class RetiredJournal {

    /** The suffix of the folder while it is deleted, because a part of a journal does not open. */
    private static final String DRAINED = ".migrated";

    private final DiskTree parent;
    private final String name;

    public RetiredJournal(DiskTree parent, String name) {
        this.parent = parent;
        this.name = name;
    }

    /** Returns the journal in a folder of the file system; empty if nothing is left of it. */
    public static Optional<RetiredJournal> at(Path parent, String name) {
        return Files.isDirectory(parent.resolve(name))
                        || Files.isDirectory(parent.resolve(name + DRAINED))
                ? Optional.of(new RetiredJournal(new FolderDisk(parent), name))
                : Optional.empty();
    }

    /**
     * Runs a copy of the records, unless an earlier one has been completed, and deletes the folder.
     *
     * @param copy returns when all records are on stable storage elsewhere, and the journal is
     *     closed
     * @throws MpregException if the copy fails, or the folder cannot be removed
     */
    public void drain(Runnable copy) {
        try {
            if (parent.folders().contains(name)) {
                copy.run();
                parent.deleteFolder(name + DRAINED);
                parent.renameFolder(name, name + DRAINED);
            }
            // A journal that returned after a loss of power would repeat its messages. The rename
            // of a process that was killed may not be durable either.
            parent.forceNames();
            parent.deleteFolder(name + DRAINED);
        } catch (IOException e) {
            throw JournalErrors.failed(parent, "removing its folder '" + name + "'", e);
        }
    }
}
