package io.mpreg.wire.json;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** Compares a text with a shape, without making a tree of it. <b>Not</b> thread-safe. */
final class ShapeFitter extends JsonReader {

    private @Nullable ByteArrayOutputStream out;
    private int copied;

    ShapeFitter(byte[] in) {
        super(in, Json.MAX_DEPTH);
    }

    byte[] of(JsonShape shape) {
        fit(shape);
        finish();
        ByteArrayOutputStream changed = out;
        if (changed == null) {
            return in;
        }
        changed.write(in, copied, end - copied);
        return changed.toByteArray();
    }

    private void fit(@Nullable JsonShape shape) {
        skipSpace();
        if (shape == null) {
            skip();
        } else if (peek() == '{') {
            fields(shape);
        } else if (in[at] == '[') {
            items(shape);
        } else {
            scalar(shape);
        }
    }

    private void fields(JsonShape shape) {
        if (begin('}')) {
            return;
        }
        do {
            String name = name();
            try {
                fit(shape.field(name));
            } catch (JsonException e) {
                throw e.in(name);
            }
        } while (nextItem('}'));
        depth--;
    }

    private void items(JsonShape shape) {
        if (begin(']')) {
            return;
        }
        JsonShape item = shape.item();
        int index = 0;
        do {
            try {
                fit(item);
            } catch (JsonException e) {
                throw e.in(index);
            }
            index++;
        } while (nextItem(']'));
        depth--;
    }

    private void scalar(JsonShape shape) {
        int from = at;
        Object value = value(RawPaths.NONE);
        String other = shape.scalar(value);
        if (other != null) {
            replace(from, other);
        } else if (in[from] == '-' && value instanceof Number zero && zero.doubleValue() == 0) {
            // Zero has no sign.
            replace(from, new String(in, from + 1, at - from - 1, StandardCharsets.US_ASCII));
        }
    }

    private void replace(int from, String other) {
        ByteArrayOutputStream changed = out;
        if (changed == null) {
            changed = new ByteArrayOutputStream(end);
            out = changed;
        }
        changed.write(in, copied, from - copied);
        changed.writeBytes(other.getBytes(StandardCharsets.UTF_8));
        copied = at;
    }
}
