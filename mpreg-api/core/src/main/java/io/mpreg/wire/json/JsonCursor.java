package io.mpreg.wire.json;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * A reader for a caller that knows what comes next. Each method skips leading white space, and
 * throws a {@link JsonException} for anything else than it reads.
 *
 * <p>Not thread-safe.
 */
public final class JsonCursor extends JsonReader {

    /** Numbers with fewer characters fit a long without their point. */
    private static final int SHORT_NUMBER = 19;

    public JsonCursor(byte[] utf8) {
        super(utf8, Json.MAX_DEPTH);
    }

    /** Enters an array or object, and returns whether it has an item. */
    public boolean open(char first, char last) {
        expect(first);
        return !begin(last);
    }

    /** Returns whether another item follows; otherwise leaves the array or object. */
    public boolean hasMore(char last) {
        boolean more = nextItem(last);
        if (!more) {
            depth--;
        }
        return more;
    }

    /** Skips these bytes if they come next. */
    public boolean take(byte[] text) {
        skipSpace();
        boolean found =
                text.length <= end - at
                        && Arrays.equals(in, at, at + text.length, text, 0, text.length);
        if (found) {
            at += text.length;
        }
        return found;
    }

    /** Reads the name of a field, and its colon. */
    public String readName() {
        return name();
    }

    public String readString() {
        expect('"');
        return string();
    }

    public boolean readBoolean() {
        skipSpace();
        boolean value = peek() == 't';
        literal(value ? "true" : "false", null);
        return value;
    }

    /** Reads an integer that has neither point nor exponent. */
    public long readLong() {
        skipSpace();
        int start = at;
        if (!scanNumber()) {
            throw error("an integer should be here");
        }
        return at - start < SHORT_NUMBER
                ? whole(start, in[start] == '-' ? start + 1 : start)
                : (long) Scalars.of(textFrom(start), long.class);
    }

    /** Reads a number as it is written. */
    public String readNumber() {
        skipSpace();
        int start = at;
        scanNumber();
        return textFrom(start);
    }

    public BigDecimal readDecimal() {
        skipSpace();
        int start = at;
        scanNumber();
        long digits = 0;
        int scale = 0;
        for (int i = in[start] == '-' ? start + 1 : start; i < at; i++) {
            if (in[i] > '9' || at - start >= SHORT_NUMBER) {
                return new BigDecimal(textFrom(start));
            }
            if (in[i] == '.') {
                scale = at - i - 1;
            } else {
                digits = digits * 10 + (in[i] - '0');
            }
        }
        return BigDecimal.valueOf(in[start] == '-' ? -digits : digits, scale);
    }

    public void readEnd() {
        finish();
    }

    private String textFrom(int start) {
        return new String(in, start, at - start, StandardCharsets.ISO_8859_1);
    }

    private void expect(char first) {
        skipSpace();
        if (peek() != first) {
            throw error("a " + first + " should be here");
        }
    }
}
