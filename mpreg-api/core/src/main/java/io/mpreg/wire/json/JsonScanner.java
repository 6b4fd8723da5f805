package io.mpreg.wire.json;

import org.jspecify.annotations.Nullable;

/** Scans and validates JSON in UTF-8. Not thread-safe. */
class JsonScanner {

    final byte[] in;
    final int end;
    private final int maxDepth;
    int at;
    int depth;

    /**
     * Creates a scanner.
     *
     * @param maxDepth the nesting limit of arrays and objects
     */
    JsonScanner(byte[] in, int maxDepth) {
        this.in = in;
        this.end = in.length;
        this.maxDepth = maxDepth;
    }

    /** Skips one value that fills the whole text. */
    final void check() {
        skip();
        finish();
    }

    final void finish() {
        skipSpace();
        if (at < end) {
            throw error("text after the end of the value");
        }
    }

    /** Skips a value. */
    final void skip() {
        skipSpace();
        if (at >= end) {
            throw error("the text ends where a value should be");
        }
        switch (in[at]) {
            case '{' -> skipAll('}');
            case '[' -> skipAll(']');
            case '"' -> skipString();
            case 't' -> literal("true", true);
            case 'f' -> literal("false", false);
            case 'n' -> literal("null", null);
            default -> scanNumber();
        }
    }

    private void skipAll(char last) {
        if (begin(last)) {
            return;
        }
        do {
            if (last == '}') {
                quote();
                skipString();
                colon();
            }
            skip();
        } while (nextItem(last));
        depth--;
    }

    /** Enters an array or object. Returns true, after skipping its end, if it is empty. */
    final boolean begin(char last) {
        if (++depth > maxDepth) {
            throw new JsonException("it is nested deeper than " + maxDepth);
        }
        at++;
        skipSpace();
        if (peek() == last) {
            at++;
            depth--;
            return true;
        }
        return false;
    }

    /** Skips the comma before the next item, or over the end. */
    final boolean nextItem(char last) {
        skipSpace();
        int next = peek();
        if (next != ',' && next != last) {
            throw error(
                    "a comma or the end of the "
                            + (last == '}' ? "object" : "array")
                            + " should be here");
        }
        at++;
        return next == ',';
    }

    /** Advances to the quote before a name. */
    final void quote() {
        skipSpace();
        if (peek() != '"') {
            throw error("a field name in quotes should be here");
        }
    }

    final void colon() {
        skipSpace();
        if (peek() != ':') {
            throw error("a colon should be here");
        }
        at++;
    }

    private void skipString() {
        at++;
        while (plain() != '"') {
            at++;
            escape();
        }
        at++;
    }

    /** Advances to the next quote or backslash of a string. */
    final int plain() {
        while (true) {
            at = PlainText.skip(in, at, end);
            int next = peek();
            if (next == '"' || next == '\\') {
                return next;
            }
            if (next >= 0x20) {
                at++;
            } else if (next >= 0) {
                throw error("a control character inside a string");
            } else {
                int behind = Utf8.next(in, at, end);
                if (behind < 0) {
                    throw error("the text is not UTF-8");
                }
                at = behind;
            }
        }
    }

    /** Reads an escape sequence, after its backslash. */
    final char escape() {
        int kind = peek();
        at++;
        return switch (kind) {
            case '"', '\\', '/' -> (char) kind;
            case 'b' -> '\b';
            case 'f' -> '\f';
            case 'n' -> '\n';
            case 'r' -> '\r';
            case 't' -> '\t';
            case 'u' -> {
                int code = 0;
                for (int i = 0; i < 4; i++) {
                    int digit = Character.digit(peek(), 16);
                    if (digit < 0) {
                        throw error("four hexadecimal digits should be here");
                    }
                    code = code << 4 | digit;
                    at++;
                }
                yield (char) code;
            }
            default -> {
                at--;
                throw error("an unknown escape");
            }
        };
    }

    /** Skips a number and returns whether it is an integer without exponent. */
    final boolean scanNumber() {
        int start = at;
        if (peek() == '-') {
            at++;
        }
        int digits = at;
        digits();
        if (in[digits] == '0' && at - digits > 1) {
            throw error("a number with a leading zero");
        }
        boolean whole = true;
        if (at < end && in[at] == '.') {
            whole = false;
            at++;
            digits();
        }
        if (at < end && (in[at] == 'e' || in[at] == 'E')) {
            whole = false;
            exponent();
        }
        if (at - start > Json.MAX_DIGITS) {
            // Conversion takes quadratic time in the number's length.
            throw new JsonException(
                    "a number has more than " + Json.MAX_DIGITS + " characters, at byte " + start);
        }
        return whole;
    }

    private void exponent() {
        at++;
        if (at < end && (in[at] == '+' || in[at] == '-')) {
            at++;
        }
        int first = at;
        digits();
        int value = 0;
        for (int i = first; i < at; i++) {
            value = Math.min(Json.MAX_EXPONENT + 1, value * 10 + in[i] - '0');
        }
        if (value > Json.MAX_EXPONENT) {
            // A short exponent could expand to a huge number of digits.
            throw new JsonException(
                    "the exponent of a number stands for more than "
                            + Json.MAX_EXPONENT
                            + " digits, at byte "
                            + first);
        }
    }

    private void digits() {
        int from = at;
        while (at < end && in[at] >= '0' && in[at] <= '9') {
            at++;
        }
        if (at == from) {
            throw error(at < end ? "an unexpected character" : "the text ends inside a number");
        }
    }

    final @Nullable Object literal(String word, @Nullable Object value) {
        for (int i = 0; i < word.length(); i++) {
            if (at + i >= end || in[at + i] != word.charAt(i)) {
                throw error("an unexpected character");
            }
        }
        at += word.length();
        return value;
    }

    final int peek() {
        if (at >= end) {
            throw error("the text ends too early");
        }
        return in[at];
    }

    final void skipSpace() {
        while (at < end && (in[at] == ' ' || in[at] == '\n' || in[at] == '\r' || in[at] == '\t')) {
            at++;
        }
    }

    final JsonException error(String what) {
        return new JsonException("not JSON: " + what + ", at byte " + at);
    }
}
