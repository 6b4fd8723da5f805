package io.mpreg.engine.queue.spi;

/**
 * The hold of one copy, as it is stored with its message.
 *
 * @param delivery the number of the delivery whose acknowledgement is held
 * @param since the time of the hold in milliseconds since 1970
 */
public record StoredHold(HoldId id, long delivery, long since) {}
