package io.mpreg.engine.queue.spi;

import java.nio.ByteBuffer;

/**
 * A record that the store keeps beside the messages without reading it. Its first byte is its kind:
 * {@link #LOG}, or else one of those of transactions.
 */
public record StoredNote(long ref, ByteBuffer content) {

    /** The kind of the notes of a {@code NoteLog}. */
    public static final byte LOG = 5;

    public boolean startsWith(byte... prefix) {
        return content.remaining() >= prefix.length
                && content.slice(content.position(), prefix.length).equals(ByteBuffer.wrap(prefix));
    }
}
