package io.mpreg.engine.journal.disk;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * An open file.
 *
 * <p><b>Threads.</b> Thread-safe. Interrupts do not close it.
 */
public interface DiskFile extends AutoCloseable {

    /** Fills the buffer; reads fewer bytes only at the end of the file. */
    int read(ByteBuffer into, long offset) throws IOException;

    /** Writes all of the buffer's remaining bytes. */
    void write(ByteBuffer from, long offset) throws IOException;

    /** Forces all writes to stable storage. */
    void force() throws IOException;

    long size() throws IOException;

    @Override
    void close() throws IOException;
}
