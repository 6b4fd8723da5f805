package io.mpreg.engine.queue.spi;

import java.nio.ByteBuffer;

/**
 * A note: a record of the transaction system, which the store keeps beside the messages without
 * reading it.
 */
public record StoredNote(long ref, ByteBuffer content) {}
