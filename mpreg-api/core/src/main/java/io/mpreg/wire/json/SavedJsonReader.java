package io.mpreg.wire.json;

import io.mpreg.wire.json.SavedJson.SyntaxException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The reader of a {@link SavedJson}. Comments become blanks first, so the strict reader of the
 * protocol reads every name and scalar. Not thread-safe.
 */
final class SavedJsonReader extends JsonReader {

    private static final int EXCERPT = 24;

    private int line = 1;

    /** The position up to which {@link #line} has counted. */
    private int counted;

    SavedJsonReader(String text) {
        super(
                withoutComments(text.replace("\r\n", "\n").replace('\r', '\n'))
                        .getBytes(StandardCharsets.UTF_8),
                Json.MAX_DEPTH,
                true);
    }

    /* Also replaces the no-break spaces that come with text copied from a page. */
    private static String withoutComments(String text) {
        StringBuilder plain = new StringBuilder(text.length());
        int at = 0;
        while (at < text.length()) {
            char next = text.charAt(at);
            int end = at + 1;
            if (next == '"') {
                end = endOfString(text, at);
                plain.append(text, at, end);
            } else if (text.startsWith("//", at) || text.startsWith("/*", at)) {
                end = endOfComment(text, at);
                text.substring(at, end).chars().forEach(c -> plain.append(c == '\n' ? '\n' : ' '));
            } else {
                plain.append(Character.isSpaceChar(next) || next == '\u200B' ? ' ' : next);
            }
            at = end;
        }
        return plain.toString();
    }

    /* A string that lacks its closing quote ends with its line, where the reader refuses it. */
    private static int endOfString(String text, int start) {
        int at = start + 1;
        while (at < text.length() && text.charAt(at) != '"' && text.charAt(at) != '\n') {
            at += text.charAt(at) == '\\' ? 2 : 1;
        }
        return Math.min(at + 1, text.length());
    }

    private static int endOfComment(String text, int start) {
        if (text.startsWith("//", start)) {
            int end = text.indexOf('\n', start);
            return end < 0 ? text.length() : end;
        }
        int end = text.indexOf("*/", start + 2);
        if (end < 0) {
            throw new SyntaxException(
                    (int) text.substring(0, start + 1).lines().count(),
                    "the comment that begins here has no end; close it with */");
        }
        return end + 2;
    }

    SavedJson read() {
        skipSpace();
        if (at == end) {
            throw new SyntaxException(1, "the file is empty; it needs at least {}");
        }
        try {
            SavedJson value = located(line());
            finish();
            return value;
        } catch (JsonException e) {
            String reason = e.reason().replaceFirst(", at byte \\d+$", "");
            throw new SyntaxException(line(), reason + excerpt());
        }
    }

    private String excerpt() {
        if (at >= end) {
            return "; is the file cut off, or a bracket missing?";
        }
        if (in[at] == '\n') {
            return ", at the end of the line; is a closing quote missing?";
        }
        String rest = new String(in, at, Math.min(end - at, 4 * EXCERPT), StandardCharsets.UTF_8);
        String shown = rest.lines().findFirst().orElse("").stripTrailing();
        return ", at "
                + shown.codePoints()
                        .limit(EXCERPT)
                        .collect(
                                StringBuilder::new,
                                StringBuilder::appendCodePoint,
                                StringBuilder::append);
    }

    private int line() {
        // The line feed that ends a file begins no line.
        for (; counted < Math.min(at, end - 1); counted++) {
            line += in[counted] == '\n' ? 1 : 0;
        }
        return line;
    }

    private SavedJson located(int line) {
        skipSpace();
        return new SavedJson(
                line,
                switch (peek()) {
                    case '{' -> object();
                    case '[' -> array();
                    default -> value(RawPaths.NONE);
                });
    }

    private Map<String, SavedJson> object() {
        Map<String, SavedJson> fields = new LinkedHashMap<>();
        for (boolean more = !begin('}'); more; more = hasNext('}')) {
            skipSpace();
            int keyLine = line();
            String key = name();
            SavedJson earlier = fields.get(key);
            if (earlier != null) {
                throw new SyntaxException(
                        keyLine,
                        "the key '"
                                + key
                                + "' is also in line "
                                + earlier.line()
                                + "; keep one of them");
            }
            fields.put(key, located(keyLine));
        }
        return Collections.unmodifiableMap(fields);
    }

    private List<SavedJson> array() {
        List<SavedJson> items = new ArrayList<>();
        for (boolean more = !begin(']'); more; more = hasNext(']')) {
            skipSpace();
            items.add(located(line()));
        }
        return Collections.unmodifiableList(items);
    }

    /** Advances to the next item, or leaves the array or object. */
    private boolean hasNext(char last) {
        if (nextItem(last)) {
            skipSpace();
            if (peek() != last) {
                return true;
            }
            at++;
        }
        depth--;
        return false;
    }
}
