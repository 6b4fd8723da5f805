package io.mpreg.wire.json;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A recursive-descent reader over UTF-8 bytes. Not thread-safe. */
class JsonReader extends JsonScanner {

    /** Integers with fewer digits always fit a long; with this many they may. */
    private static final int MAX_LONG_DIGITS = 19;

    private final boolean wholeCharacters;

    JsonReader(byte[] in, int maxDepth) {
        this(in, maxDepth, false);
    }

    /**
     * Creates a reader.
     *
     * @param wholeCharacters whether a lone surrogate is refused in the strings that it decodes
     */
    JsonReader(byte[] in, int maxDepth, boolean wholeCharacters) {
        super(in, maxDepth);
        this.wholeCharacters = wholeCharacters;
    }

    final @Nullable Object document(RawPaths raw) {
        Object value = value(raw);
        finish();
        return value;
    }

    /** Returns the items of an array that fills the whole text, each as text. */
    final List<RawJson> items() {
        List<RawJson> items = new ArrayList<>();
        skipSpace();
        if (peek() != '[') {
            throw error("an array should be here");
        }
        if (!begin(']')) {
            do {
                items.add(slice());
            } while (nextItem(']'));
        }
        finish();
        return items;
    }

    /** Returns the fields of an object that fills the whole text, each as text. */
    final Map<String, RawJson> fields() {
        Map<String, RawJson> fields = new LinkedHashMap<>();
        skipSpace();
        if (peek() != '{') {
            throw error("an object should be here");
        }
        if (!begin('}')) {
            do {
                String name = name();
                fields.put(name, slice());
            } while (nextItem('}'));
        }
        finish();
        return fields;
    }

    /** Reads a value as text. Its nesting is counted from here. */
    private RawJson slice() {
        int outer = depth;
        depth = 0;
        skipSpace();
        int from = at;
        skip();
        depth = outer;
        return new RawJson(Arrays.copyOfRange(in, from, at));
    }

    final String name() {
        quote();
        String name = string();
        colon();
        return name;
    }

    final @Nullable Object value(RawPaths raw) {
        if (raw.isRaw()) {
            return slice();
        }
        skipSpace();
        if (at >= end) {
            throw error("the text ends where a value should be");
        }
        return switch (in[at]) {
            case '{' -> object(raw);
            case '[' -> array(raw.item());
            case '"' -> string();
            case 't' -> literal("true", true);
            case 'f' -> literal("false", false);
            case 'n' -> literal("null", null);
            default -> number();
        };
    }

    private Map<String, @Nullable Object> object(RawPaths raw) {
        Map<String, @Nullable Object> object = new LinkedHashMap<>();
        if (begin('}')) {
            return object;
        }

        do {
            String name = name();
            object.put(name, raw == RawPaths.NONE ? value(raw) : field(name, raw.field(name)));
        } while (nextItem('}'));
        depth--;
        return object;
    }

    private @Nullable Object field(String name, RawPaths raw) {
        try {
            return value(raw);
        } catch (JsonException e) {
            throw e.in(name);
        }
    }

    private List<@Nullable Object> array(RawPaths raw) {
        List<@Nullable Object> array = new ArrayList<>();
        if (begin(']')) {
            return array;
        }
        do {
            array.add(value(raw));
        } while (nextItem(']'));
        depth--;
        return array;
    }

    final String string() {
        int start = ++at;
        if (plain() == '"') {
            String plain = new String(in, start, at - start, StandardCharsets.UTF_8);
            at++;
            return plain;
        }
        StringBuilder text = new StringBuilder();
        while (true) {
            text.append(new String(in, start, at - start, StandardCharsets.UTF_8));
            if (in[at++] == '"') {
                break;
            }
            text.append(escape());
            start = at;
            plain();
        }
        if (wholeCharacters && Utf8.hasLoneSurrogate(text)) {
            // Payloads pass through unchanged, but a name or id must be encodable in UTF-8.
            throw new JsonException("a string has a lone surrogate, at byte " + at);
        }
        return text.toString();
    }

    private Number number() {
        int start = at;
        boolean whole = scanNumber();
        int first = in[start] == '-' ? start + 1 : start;
        if (whole && at - first < MAX_LONG_DIGITS) {
            return whole(start, first);
        }
        String text = new String(in, start, at - start, StandardCharsets.ISO_8859_1);
        if (whole && at - first == MAX_LONG_DIGITS) {
            try {
                return Long.valueOf(text);
            } catch (NumberFormatException e) {
                // The number does not fit a long.
                return new BigDecimal(text);
            }
        }
        return new BigDecimal(text);
    }

    final long whole(int start, int first) {
        long number = 0;
        for (int i = first; i < at; i++) {
            number = number * 10 + (in[i] - '0');
        }
        return first > start ? -number : number;
    }
}
