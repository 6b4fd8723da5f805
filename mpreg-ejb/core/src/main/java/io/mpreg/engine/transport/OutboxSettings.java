package io.mpreg.engine.transport;

/**
 * The capacity of an outbox.
 *
 * @param maxMessages {@code mpreg.transport.outbox-messages}: the message limit of a connection's
 *     send buffer
 * @param maxBytes {@code mpreg.transport.outbox-bytes}: the size limit of a connection's send
 *     buffer
 * @param batchBytes {@code mpreg.transport.batch}: the size up to which small messages share a
 *     frame
 */
public record OutboxSettings(int maxMessages, long maxBytes, int batchBytes) {

    public OutboxSettings {
        if (maxMessages < 1 || maxBytes < 1 || batchBytes < 1) {
            throw new IllegalArgumentException("the bounds of an outbox must be at least 1");
        }
    }

    public static OutboxSettings defaults() {
        return new OutboxSettings(65_536, 64L << 20, 64 << 10);
    }
}
