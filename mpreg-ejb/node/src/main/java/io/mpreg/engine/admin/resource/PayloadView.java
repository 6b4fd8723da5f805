package io.mpreg.engine.admin.resource;

import io.mpreg.api.Payload;
import io.mpreg.engine.admin.inquiry.Inquiry;
import io.mpreg.engine.admin.inquiry.Row;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;

/** The beginning of a payload, as text if it is UTF-8. */
final class PayloadView {
    static final int MAX_BYTES = 64 << 10;

    private PayloadView() {}

    /** Adds the size of a payload to a row, and its beginning if the inquiry asks for that. */
    static Row addTo(Row row, Inquiry in, Payload payload) {
        row.with("bytes", payload.size());
        return in.given().flag("payload") ? row.with("payload", of(payload)) : row;
    }

    private static Row of(Payload payload) {
        byte[] shown = Arrays.copyOf(payload.bytes(), Math.min(MAX_BYTES, payload.size()));
        boolean whole = shown.length == payload.size();
        Row view =
                new Row()
                        .with("contentType", payload.contentType())
                        .with("bytes", payload.size())
                        .with("truncated", !whole);
        CharBuffer text = CharBuffer.allocate(shown.length);
        return StandardCharsets.UTF_8
                        .newDecoder()
                        .decode(ByteBuffer.wrap(shown), text, whole)
                        .isError()
                ? view.with("base64", Base64.getEncoder().encodeToString(shown))
                : view.with("text", text.flip().toString());
    }
}
