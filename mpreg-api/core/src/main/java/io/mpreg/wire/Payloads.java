package io.mpreg.wire;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.json.JsonWriter;
import io.mpreg.wire.json.RawJson;
import java.util.Arrays;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The encoding of payloads in JSON frames: JSON as itself, other bytes as {@code
 * {"$bytes":"<base64>","contentType":"..."}}.
 *
 * <p><b>Threads.</b> Stateless.
 */
public final class Payloads {

    private static final String BYTES = "$bytes";
    private static final String CONTENT_TYPE = "contentType";
    private static final String OCTETS = "application/octet-stream";
    private static final byte[] ESCAPED_DOLLAR = {'\\', 'u', '0', '0', '2', '4'};

    private Payloads() {}

    /** Returns the value that represents a payload in a frame. */
    public static Object toFrame(Payload payload) {
        if (payload.isJson()) {
            return new RawJson(payload.bytes());
        }
        Map<String, Object> form = new LinkedHashMap<>();
        form.put(BYTES, Base64.getEncoder().encodeToString(payload.bytes()));
        form.put(CONTENT_TYPE, payload.contentType());
        return form;
    }

    /**
     * Works like {@link #toFrame}, for a frame that is only written. It spares a scan of the
     * Base64.
     */
    public static RawJson toRawFrame(Payload payload) {
        if (payload.isJson()) {
            return new RawJson(payload.bytes());
        }
        byte[] text = Base64.getEncoder().encode(payload.bytes());
        JsonWriter form = new JsonWriter(text.length + 64).begin();
        form.field(BYTES, new RawJson(new byte[] {'"'})).raw(text).raw('"');
        return new RawJson(form.field(CONTENT_TYPE, payload.contentType()).end().toBytes());
    }

    /** Returns the payload that a parsed or raw value of a frame represents. */
    public static Payload fromFrame(@Nullable Object value) {
        if (value == null) {
            return Payload.NULL;
        }
        if (value instanceof RawJson text) {
            return fromText(text);
        }
        if (value instanceof Map<?, ?> map && isForm(map)) {
            return new Payload(
                    map.get(CONTENT_TYPE) instanceof String type ? type : OCTETS,
                    decoded((String) Objects.requireNonNull(map.get(BYTES))));
        }
        return Payload.json(Json.write(value));
    }

    /**
     * Returns whether JSON text may have a field whose name starts with {@code $}, as a reference
     * has.
     */
    public static boolean mayHaveSpecialField(byte[] utf8) {
        for (int i = 1; i < utf8.length; i++) {
            if ((utf8[i] == '$' || (utf8[i] == '\\' && isEscapedDollar(utf8, i)))
                    && utf8[i - 1] == '"') {
                return true;
            }
        }
        return false;
    }

    private static boolean isEscapedDollar(byte[] utf8, int at) {
        int end = Math.min(utf8.length, at + ESCAPED_DOLLAR.length);
        return Arrays.equals(utf8, at, end, ESCAPED_DOLLAR, 0, ESCAPED_DOLLAR.length);
    }

    private static Payload fromText(RawJson value) {
        if (!mayBeForm(value.utf8())) {
            return Payload.json(value.utf8());
        }
        return Json.message(value.utf8()) instanceof Map<?, ?> map && isForm(map)
                ? fromFrame(map)
                : Payload.json(value.utf8());
    }

    /*
     * The wrapper must begin with one of its two fields, whose name may contain escapes.
     */
    private static boolean mayBeForm(byte[] utf8) {
        int at = 0;
        while (at < utf8.length && utf8[at] != '"') {
            if (utf8[at] != '{'
                    && utf8[at] != ' '
                    && utf8[at] != '\n'
                    && utf8[at] != '\r'
                    && utf8[at] != '\t') {
                return false;
            }
            at++;
        }
        if (at == 0 || at + 1 >= utf8.length || utf8[0] != '{') {
            return false;
        }
        return utf8[at + 1] == '$' || utf8[at + 1] == 'c' || utf8[at + 1] == '\\';
    }

    private static boolean isForm(Map<?, ?> map) {
        return map.get(BYTES) instanceof String
                && (map.size() == 1 || (map.size() == 2 && map.containsKey(CONTENT_TYPE)));
    }

    private static byte[] decoded(String base64) {
        try {
            return Base64.getDecoder().decode(base64);
        } catch (IllegalArgumentException e) {
            throw MpregException.of(
                    ErrorCode.PROTOCOL, "$bytes is not base64: " + e.getMessage(), Map.of(), e);
        }
    }
}
