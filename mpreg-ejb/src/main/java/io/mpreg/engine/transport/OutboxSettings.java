package io.mpreg.engine.transport;

/**
 * The capacity of an outbox.
 *
 * @param maxMessages maximum number of waiting messages
 * @param maxBytes maximum number of waiting bytes
 * @param batchBytes size up to which small messages share a frame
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
