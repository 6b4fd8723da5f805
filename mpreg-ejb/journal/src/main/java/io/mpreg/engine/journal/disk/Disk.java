package io.mpreg.engine.journal.disk;

import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The folder operations that a journal needs.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public interface Disk {

    /** Returns the folder's name, for messages. */
    String name();

    /** Locks the folder until the result is closed; returns null if it is already locked. */
    @Nullable Lock lock() throws IOException;

    /** Returns the file names in any order. */
    List<String> list() throws IOException;

    /** Opens a file that exists. */
    DiskFile open(String file) throws IOException;

    /**
     * Creates a file filled with zeros and forces it. Its name is durable only after {@link
     * #forceNames}.
     */
    DiskFile allocate(String file, long bytes) throws IOException;

    /** Renames a file. The new name must be free. */
    void rename(String from, String to) throws IOException;

    void delete(String file) throws IOException;

    /** Forces the directory, making creations, renames and deletions durable. */
    void forceNames() throws IOException;

    /** Returns whether a name still leads to an open file. */
    boolean holds(String file, DiskFile opened);

    /** Returns the free space in bytes. */
    long free() throws IOException;

    /** An exclusive lock on the folder. */
    interface Lock extends AutoCloseable {
        @Override
        void close() throws IOException;
    }
}
