package io.mpreg.wire.transaction;

import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Payload;
import io.mpreg.wire.Fields;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.json.JsonException;
import io.mpreg.wire.rpc.CallWriter;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Map;
import java.util.function.BiFunction;

/**
 * The stored layout of a deferred operation: a version byte, two 32-bit lengths, its fields as a
 * JSON object, and the bytes of its payload.
 *
 * <p><b>Threads.</b> Stateless.
 */
public final class DeferredFormat {
    private static final byte VERSION = 1;
    private static final int PREFIX = 1 + 2 * Integer.BYTES;

    private DeferredFormat() {}

    /** Returns the stored bytes; adds the content type to the given fields. */
    public static byte[] write(Map<String, Object> fields, Payload payload) {
        if (!payload.contentType().equals(Payload.JSON)) {
            fields.put("contentType", payload.contentType());
        }
        byte[] head = Json.write(fields);
        byte[] body = payload.bytes();
        return ByteBuffer.allocate(PREFIX + head.length + body.length)
                .put(VERSION)
                .putInt(head.length)
                .putInt(body.length)
                .put(head)
                .put(body)
                .array();
    }

    /** Reads the stored bytes, and creates an operation from its fields and payload. */
    public static <T> T read(byte[] bytes, BiFunction<Map<?, ?>, Payload, T> operation) {
        if (bytes.length < PREFIX) {
            throw unreadable("it has only " + bytes.length + " bytes");
        }
        ByteBuffer in = ByteBuffer.wrap(bytes);
        if (in.get() != VERSION) {
            throw unreadable(
                    "it has format " + bytes[0] + "; use the version of MPREG that wrote it");
        }
        int head = in.getInt();
        int body = in.getInt();
        if (head < 0 || body < 0 || (long) head + body != in.remaining()) {
            throw unreadable("its length is wrong");
        }
        Fields fields = object(Arrays.copyOfRange(bytes, PREFIX, PREFIX + head));
        return operation.apply(
                fields.fields(),
                new Payload(
                        fields.text("contentType", Payload.JSON),
                        Arrays.copyOfRange(bytes, PREFIX + head, bytes.length)));
    }

    static Fields object(byte[] json) {
        try {
            return new Fields(
                    Fields.of(Json.message(json, CallWriter.ARGUMENTS)).fields(),
                    Fields.Source.CLIENT);
        } catch (JsonException e) {
            throw unreadable(String.valueOf(e.getMessage()));
        }
    }

    private static MpregException unreadable(String reason) {
        return MpregRequestException.field("operation", "it cannot be read: " + reason);
    }
}
