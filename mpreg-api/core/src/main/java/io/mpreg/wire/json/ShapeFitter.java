package io.mpreg.wire.json;

import io.mpreg.wire.json.JsonTokens.Kind;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** Compares a text with a shape, and lists its tokens. <b>Not</b> thread-safe. */
final class ShapeFitter extends JsonReader {

    private final JsonTokens tokens;
    private @Nullable ByteArrayOutputStream out;
    private int copied;

    ShapeFitter(byte[] in) {
        super(in, Json.MAX_DEPTH);
        tokens = new JsonTokens(in);
    }

    JsonTokens of(JsonShape shape) {
        fit(shape);
        finish();
        ByteArrayOutputStream changed = out;
        if (changed != null) {
            changed.write(in, copied, end - copied);
            tokens.rewritten(changed.toByteArray());
        }
        return tokens;
    }

    private void fit(@Nullable JsonShape shape) {
        skipSpace();
        if (peek() == '{') {
            tokens.add(Kind.START_OBJECT, null);
            fields(shape);
            tokens.add(Kind.END_OBJECT, null);
        } else if (in[at] == '[') {
            tokens.add(Kind.START_ARRAY, null);
            boolean single = shape != null && shape.isSingle();
            items(shape == null || single ? shape : shape.item(), single);
            tokens.add(Kind.END_ARRAY, null);
        } else {
            scalar(shape);
        }
    }

    private void fields(@Nullable JsonShape shape) {
        if (begin('}')) {
            return;
        }
        do {
            String name = name();
            tokens.add(Kind.NAME, name);
            try {
                fit(shape == null ? null : shape.field(name));
            } catch (JsonException e) {
                throw e.in(name);
            }
        } while (nextItem('}'));
        depth--;
    }

    private void items(@Nullable JsonShape item, boolean single) {
        if (begin(']')) {
            return;
        }
        int index = 0;
        do {
            if (single && index > 0) {
                throw JsonException.severalValues();
            }
            try {
                fit(item);
            } catch (JsonException e) {
                throw e.in(index);
            }
            index++;
        } while (nextItem(']'));
        depth--;
    }

    private void scalar(@Nullable JsonShape shape) {
        int from = at;
        Object value = value(RawPaths.NONE);
        String other = shape == null ? null : shape.scalar(value);
        boolean minusZero =
                in[from] == '-' && value instanceof Number zero && zero.doubleValue() == 0;
        if (other != null) {
            replace(from, other);
        } else if (minusZero && shape != null) {
            // Zero has no sign.
            replace(from, text(from + 1));
        } else if (value instanceof Number) {
            tokens.add(Kind.NUMBER, value instanceof Long && !minusZero ? value : text(from));
        } else if (value instanceof Boolean flag) {
            tokens.add(flag ? Kind.TRUE : Kind.FALSE, null);
        } else {
            tokens.add(value == null ? Kind.NULL : Kind.STRING, value);
        }
    }

    private String text(int from) {
        return new String(in, from, at - from, StandardCharsets.ISO_8859_1);
    }

    private void replace(int from, String number) {
        tokens.add(Kind.NUMBER, number);
        ByteArrayOutputStream changed = out;
        if (changed == null) {
            changed = new ByteArrayOutputStream(end);
            out = changed;
        }
        changed.write(in, copied, from - copied);
        changed.writeBytes(number.getBytes(StandardCharsets.UTF_8));
        copied = at;
    }
}
