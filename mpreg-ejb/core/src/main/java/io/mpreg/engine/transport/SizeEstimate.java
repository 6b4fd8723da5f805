package io.mpreg.engine.transport;

import io.mpreg.api.Payload;
import io.mpreg.api.Value;
import io.mpreg.wire.json.RawJson;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Estimates the encoded size of values in bytes. */
public final class SizeEstimate {

    private static final int SCALAR = 16;

    /** Cap that lets a few sizes be added without overflow. */
    private static final int MAX_SIZE = 1 << 29;

    private SizeEstimate() {}

    /** Caps a sum of sizes. */
    public static int bounded(long sum) {
        return (int) Math.min(sum, MAX_SIZE);
    }

    public static int of(@Nullable Object value) {
        if (value instanceof String text) {
            return text.length() + 4;
        }
        if (value instanceof RawJson raw) {
            return raw.utf8().length + 4;
        }
        if (value instanceof Payload payload) {
            return of(payload);
        }
        if (value instanceof Value carried) {
            return of(carried.payload());
        }
        if (value instanceof Map<?, ?> map) {
            long sum = SCALAR;
            if (map.isEmpty()) {
                return SCALAR;
            }
            for (Map.Entry<?, ?> entry : map.entrySet()) {
                sum += of(entry.getKey()) + of(entry.getValue());
            }
            return bounded(sum);
        }
        if (value instanceof Iterable<?> items) {
            long sum = SCALAR;
            for (Object item : items) {
                sum += of(item);
            }
            return bounded(sum);
        }
        return SCALAR;
    }

    /** Estimates a payload. Non-JSON bytes grow by a third. */
    public static int of(Payload payload) {
        return payload.isJson()
                ? payload.size()
                : payload.size() + payload.size() / 3 + payload.contentType().length() + 40;
    }
}
