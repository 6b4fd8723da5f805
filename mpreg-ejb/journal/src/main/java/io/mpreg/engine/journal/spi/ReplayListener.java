package io.mpreg.engine.journal.spi;

/**
 * Receives the live records when a journal opens.
 *
 * <p>Every confirmed, unreleased record is replayed exactly once. An append or release that was
 * unconfirmed at a crash may or may not have taken effect. Records come in position order, so moved
 * records come late; sort by {@link JournalRecord#sequence} for append order.
 *
 * <p><b>Threads.</b> Called on the thread that opens the journal.
 */
@FunctionalInterface
public interface ReplayListener {

    /**
     * Receives one record.
     *
     * @param entry the record; its buffers must not be changed and are valid only during the call
     */
    void record(JournalRecord entry);
}
