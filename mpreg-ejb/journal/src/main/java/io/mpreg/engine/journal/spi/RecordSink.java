package io.mpreg.engine.journal.spi;

/**
 * Receives the records of a combined read.
 *
 * <p><b>Threads.</b> Called on the reading thread, with no lock held.
 */
@FunctionalInterface
public interface RecordSink {

    /**
     * Receives one record.
     *
     * @param index its index among the requested positions
     * @param entry the record; its buffers are valid only during the call
     */
    void read(int index, JournalRecord entry);
}
