package io.mpreg.engine.pubsub.spi;

import io.mpreg.engine.route.UnifiedMessage;

/** Estimates the heap size of messages. */
public final class MessageWeight {

    /** Size of a message without its payload and strings. */
    private static final int BASE_BYTES = 256;

    private static final int HEADER_BYTES = 64;

    private MessageWeight() {}

    public static int of(UnifiedMessage message) {
        long size =
                (long) BASE_BYTES + message.payload().weight() + message.topic().value().length();
        if (!message.headers().values().isEmpty()) {
            for (var header : message.headers().values().entrySet()) {
                size += HEADER_BYTES + header.getKey().length() + header.getValue().length();
            }
        }
        return (int) Math.min(Integer.MAX_VALUE, size);
    }
}
