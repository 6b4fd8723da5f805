package io.mpreg.engine.journal.spi;

import java.nio.ByteBuffer;

/**
 * An appended record.
 *
 * @param position its current position
 * @param sequence its number in append order; unique, and unchanged when the record moves
 * @param type the appender's record type
 * @param header the appender's first part
 * @param body the appender's second part
 */
public record JournalRecord(
        long position, long sequence, int type, ByteBuffer header, ByteBuffer body) {}
