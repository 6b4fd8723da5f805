package io.mpreg.jms.message;

import io.mpreg.api.Payload;
import io.mpreg.api.codec.Codecs;
import jakarta.jms.MessageFormatException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The payloads of maps and streams: a JSON object or array, with one letter for the type of each
 * item. The letters of a map follow its sorted names, so that they do not depend on the JSON's
 * order. The letters travel in a header, unless they are too many: then the payload is an object
 * with them and the items.
 *
 * <p><b>Failure.</b> Decoding throws {@link IllegalArgumentException} or {@link
 * io.mpreg.api.MpregException} if payload and letters do not fit.
 */
final class ItemCodec {

    /**
     * The protocol takes an object with {@code $bytes} for bytes, so that name gets a dollar more.
     */
    private static final Pattern BYTES_FIELD = Pattern.compile("\\$+bytes");

    /** Half of the characters that the headers of a message may have. */
    private static final int MAX_LETTERS_IN_HEADER = 64 << 10;

    private static final String TYPES = "types";
    private static final String ITEMS = "items";

    /** The JSON of a map or stream, and its letters. */
    private record Typed(@Nullable Object json, String letters) {}

    private ItemCodec() {}

    static EncodedBody encodeMap(Map<String, @Nullable Object> items)
            throws MessageFormatException {
        Map<String, @Nullable Object> object = new LinkedHashMap<>();
        items.forEach(
                (name, value) ->
                        object.put(isBytesField(name) ? "$" + name : name, ItemType.toJson(value)));
        SortedMap<String, @Nullable Object> sorted = new TreeMap<>(items);
        return encode(BodyKind.MAP, object, letters(sorted.values()));
    }

    static EncodedBody encodeStream(List<@Nullable Object> items) throws MessageFormatException {
        List<@Nullable Object> array = new ArrayList<>(items.size());
        items.forEach(item -> array.add(ItemType.toJson(item)));
        return encode(BodyKind.STREAM, array, letters(items));
    }

    private static EncodedBody encode(BodyKind kind, Object json, String letters) {
        return letters.length() <= MAX_LETTERS_IN_HEADER
                ? new EncodedBody(kind, Codecs.plain().encode(json), letters)
                : new EncodedBody(
                        kind,
                        Codecs.plain().encode(new TreeMap<>(Map.of(TYPES, letters, ITEMS, json))));
    }

    static Map<String, @Nullable Object> decodeMap(Payload payload, String header) {
        Typed typed = decode(payload, header);
        String letters = typed.letters();
        if (!(typed.json() instanceof Map<?, ?> object) || object.size() != letters.length()) {
            throw new IllegalArgumentException("the payload is not the map of these types");
        }
        Map<String, @Nullable Object> items = new LinkedHashMap<>();
        for (Map.Entry<?, ?> field : object.entrySet()) {
            String name = String.valueOf(field.getKey());
            items.put(isBytesField(name) ? name.substring(1) : name, field.getValue());
        }
        int index = 0;
        for (String name : items.keySet().stream().sorted().toList()) {
            items.put(name, ItemType.fromJson(letters.charAt(index++), items.get(name)));
        }
        return items;
    }

    static List<@Nullable Object> decodeStream(Payload payload, String header) {
        Typed typed = decode(payload, header);
        String letters = typed.letters();
        if (!(typed.json() instanceof List<?> array) || array.size() != letters.length()) {
            throw new IllegalArgumentException("the payload is not the stream of these types");
        }
        List<@Nullable Object> items = new ArrayList<>(array.size());
        for (Object json : array) {
            items.add(ItemType.fromJson(letters.charAt(items.size()), json));
        }
        return items;
    }

    private static boolean isBytesField(String name) {
        return name.startsWith("$") && BYTES_FIELD.matcher(name).matches();
    }

    private static Typed decode(Payload payload, String header) {
        Object json = Codecs.plain().decode(payload, Object.class);
        return header.isEmpty()
                        && json instanceof Map<?, ?> both
                        && both.get(TYPES) instanceof String letters
                ? new Typed(both.get(ITEMS), letters)
                : new Typed(json, header);
    }

    private static String letters(Collection<@Nullable Object> items)
            throws MessageFormatException {
        StringBuilder letters = new StringBuilder(items.size());
        for (Object item : items) {
            letters.append(ItemType.of(item).letter());
        }
        return letters.toString();
    }
}
