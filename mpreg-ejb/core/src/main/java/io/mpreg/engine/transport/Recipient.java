package io.mpreg.engine.transport;

import io.mpreg.engine.route.UnifiedMessage;
import java.util.Map;

/**
 * A subscription at the other end of a connection, as the outbox sees it.
 *
 * <p><b>Threads.</b> Subclasses must be thread-safe.
 */
public abstract class Recipient {

    private static final int JSON_ENVELOPE = 180;
    private static final int BINARY_ENVELOPE = 40;

    private final String id;
    private final boolean joinable;
    private final int envelope;

    /** Position of its latest push in the {@link FramePlanner}. Guarded by the outbox lock. */
    long lastPosition = -1;

    /**
     * Creates a recipient.
     *
     * @param binary whether the connection uses the binary protocol
     * @param joinable whether the peer accepts one push for several subscriptions; JSON has no such
     *     form
     */
    protected Recipient(String id, boolean binary, boolean joinable) {
        this.id = id;
        this.joinable = joinable && binary;
        this.envelope = (binary ? BINARY_ENVELOPE : JSON_ENVELOPE) + id.length();
    }

    public final String id() {
        return id;
    }

    final boolean isJoinable() {
        return joinable;
    }

    /** Returns the format of the timestamps in JSON pushes. */
    protected abstract TimestampFormat timestamps();

    /** Estimates the bytes of a push to this recipient alone. */
    protected final int sizeOf(UnifiedMessage message) {
        Map<String, String> headers = message.headers().values();
        return envelope
                + message.topic().value().length()
                + SizeEstimate.of(message.payload())
                + (headers.isEmpty() ? 0 : SizeEstimate.of(headers));
    }

    /** Returns whether a publication that waits in the outbox should still be sent. */
    protected abstract boolean wants(UnifiedMessage message);

    /** Reports that some of its pushes have left the outbox, sent or discarded. */
    protected abstract void left(int messages);
}
