package io.mpreg.wire.json;

import io.mpreg.wire.text.MalformedTextException;
import io.mpreg.wire.text.SavedText;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A value of a JSON file that a person has edited, with its line. The file may have any encoding of
 * {@link SavedText}, comments and trailing commas; it must not repeat a key.
 *
 * <p><b>Threads.</b> Immutable.
 *
 * @param line the line of the value's key, or of the value if it has no key
 * @param value as in {@link Json}, but the items of a map or list are of this type
 */
public record SavedJson(int line, @Nullable Object value) {

    /** A file that is not JSON. */
    public static final class SyntaxException extends RuntimeException {

        private static final long serialVersionUID = 1L;

        private final int line;

        SyntaxException(int line, String reason) {
            super(reason);
            this.line = line;
        }

        public int line() {
            return line;
        }
    }

    /**
     * Reads a file.
     *
     * @throws SyntaxException if it is not one value
     */
    public static SavedJson read(byte[] file) {
        try {
            return new SavedJsonReader(SavedText.decode(file)).read();
        } catch (MalformedTextException e) {
            throw new SyntaxException(
                    lineOfDamage(file), "the file cannot be read: " + e.getMessage());
        }
    }

    private static int lineOfDamage(byte[] file) {
        String text = new String(file, StandardCharsets.UTF_8);
        return (int) Math.max(1, text.substring(0, text.indexOf('\uFFFD') + 1).lines().count());
    }

    /** Returns the fields of an object in their order; none for any other value. */
    @SuppressWarnings("unchecked") // the reader makes no other maps
    public Map<String, SavedJson> fields() {
        return value instanceof Map<?, ?> ? (Map<String, SavedJson>) value : Map.of();
    }

    /** Returns the value as a tree of {@link Json}, without lines. */
    public @Nullable Object plain() {
        if (value instanceof List<?> items) {
            List<@Nullable Object> list = new ArrayList<>();
            items.forEach(item -> list.add(((SavedJson) item).plain()));
            return list;
        }
        if (value instanceof Map<?, ?>) {
            Map<String, @Nullable Object> object = new LinkedHashMap<>();
            fields().forEach((name, field) -> object.put(name, field.plain()));
            return object;
        }
        return value;
    }
}
