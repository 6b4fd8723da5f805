package io.mpreg.engine.journal.disk;

import java.io.IOException;
import java.util.List;

/**
 * A folder with subfolders and with files that grow, as the logs of streams need it. A changed name
 * is durable only after {@link #forceNames}.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public interface DiskTree extends Disk {

    /** Creates an empty file without forcing it. The name must be free. */
    DiskFile create(String file) throws IOException;

    /** Shortens a file and forces it. */
    void truncate(String file, long bytes) throws IOException;

    /** Returns the names of the subfolders in any order. */
    List<String> folders() throws IOException;

    /** Returns a subfolder, which need not exist. */
    DiskTree folder(String name);

    /** Creates a subfolder unless it exists. */
    void createFolder(String name) throws IOException;

    /** Renames a subfolder. The new name must be free. */
    void renameFolder(String from, String to) throws IOException;

    /** Deletes a subfolder with everything in it, if it exists. */
    void deleteFolder(String name) throws IOException;
}
