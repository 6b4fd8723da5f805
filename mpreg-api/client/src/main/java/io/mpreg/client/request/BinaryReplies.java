package io.mpreg.client.request;

import io.mpreg.wire.Fields;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.CallCodec;
import io.mpreg.wire.bin.MessageType;
import io.mpreg.wire.bin.PageCodec;
import io.mpreg.wire.bin.PublishCodec;
import io.mpreg.wire.bin.QueueCodec;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Decodes binary replies and wraps them as {@link Fields}, so that they take the same path as JSON
 * replies.
 */
public final class BinaryReplies {

    private static final String VALUE = "compacted";

    private BinaryReplies() {}

    /** Reads the body of a reply, after its id. */
    public static Object read(int type, BinaryReader in) {
        return switch (type) {
            case MessageType.PUBLISHED -> PublishCodec.receipt(in);
            case MessageType.SENT -> QueueCodec.receipt(in);
            case MessageType.ALL_ACKED -> QueueCodec.notAcked(in);
            case MessageType.RESULT -> CallCodec.result(in);
            case MessageType.PAGE -> PageCodec.page(in);
            default -> in.number();
        };
    }

    public static Fields reply(Object value) {
        return new Fields(Map.of("op", "ok", VALUE, value));
    }

    /** Returns the wrapped value, or null if the reply has none of this type. */
    public static <T> @Nullable T value(Fields reply, Class<T> type) {
        Object value = reply.fields().get(VALUE);
        return type.isInstance(value) ? type.cast(value) : null;
    }
}
