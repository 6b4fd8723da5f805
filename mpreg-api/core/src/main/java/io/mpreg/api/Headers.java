package io.mpreg.api;

import io.mpreg.wire.trace.CarriedValues;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The named strings that accompany a payload.
 *
 * <p>A header can have a type, so that a selector compares it as a number or a boolean:
 *
 * <pre>{@code
 * Headers headers = Headers.of("region", "eu").withTyped("amount", 250);
 * }</pre>
 *
 * <p>Names that begin with {@code mpreg.} belong to MPREG.
 *
 * <p><b>Threads.</b> Immutable.
 *
 * @param values the headers by name; names are case-sensitive
 * @since 0.1
 */
public record Headers(Map<String, String> values) {

    /** The header that links all effects of one action. */
    public static final String CORRELATION_ID = "correlationId";

    /** The header of the W3C trace context. */
    public static final String TRACE_PARENT = "traceparent";

    /**
     * The header with the authenticated sender of a message that came over a connection. The node
     * sets it and ignores any value from the client. It is absent for unauthenticated senders, and
     * for applications in the server unless they set it.
     */
    public static final String PRINCIPAL = "principal";

    /**
     * The header with the roles that the sender had when it sent, separated by commas. Only the
     * node sets it.
     */
    public static final String ROLES = "mpreg.roles";

    /**
     * The header with the functions and topics that led to a message, separated by blanks. The node
     * reads it to stop circles.
     */
    public static final String CHAIN = "mpreg.chain";

    /**
     * The header of a stream's dead letter with the epoch of its group in which the message died.
     * The node sets it, and a redrive keeps it.
     */
    public static final String EPOCH = "mpreg.epoch";

    /**
     * The header with the types of the headers that are no strings, such as {@code
     * amount=int,urgent=boolean}. The types are {@code boolean}, {@code byte}, {@code short},
     * {@code int}, {@code long}, {@code float} and {@code double}. A name has {@code %25}, {@code
     * %2C}, {@code %3D} and {@code %20} for a percent sign, a comma, an equals sign and a blank.
     */
    public static final String TYPES = "mpreg.types";

    /**
     * The start of the headers with carried values, such as {@code mpreg.carried.tenant}.
     *
     * @since 0.6
     */
    public static final String CARRIED = CarriedValues.PREFIX;

    /** No headers. */
    public static final Headers NONE = new Headers(Map.of());

    /** The time to parse a number grows with its length. */
    private static final int MAX_NUMBER_LENGTH = 64;

    /** The declarations and blanks that are searched for a type; the node allows 1000 headers. */
    private static final int MAX_SEARCHED = 4_000;

    private static final Map<Class<?>, String> NAMES =
            Map.of(
                    Boolean.class, "boolean",
                    Byte.class, "byte",
                    Short.class, "short",
                    Integer.class, "int",
                    Long.class, "long",
                    Float.class, "float",
                    Double.class, "double");

    public Headers {
        values = Map.copyOf(values);
    }

    /** Creates headers with one entry. */
    public static Headers of(String name, String value) {
        return new Headers(Map.of(name, value));
    }

    /**
     * Creates headers from values of the classes that {@link #withTyped} takes.
     *
     * @throws MpregRequestException {@link ErrorCode#BAD_REQUEST} for another value, or null
     */
    public static Headers ofTyped(Map<String, ?> typed) {
        Map<String, String> all = new HashMap<>();
        List<String> declarations = new ArrayList<>();
        typed.forEach((name, value) -> put(all, declarations, name, value));
        return declare(all, declarations);
    }

    /** Returns the value of a header, if it is there. */
    public Optional<String> get(String name) {
        return Optional.ofNullable(values.get(name));
    }

    /**
     * Returns the value of a header as its type, if it is there. A header without a type is a
     * string, and so is one whose text does not fit its type.
     */
    public Optional<Object> typed(String name) {
        String text = values.get(name);
        return text == null ? Optional.empty() : Optional.of(convert(name, text));
    }

    /** Returns the {@link #typed} values of all headers except {@link #TYPES}. */
    public Map<String, Object> typedValues() {
        Map<String, Object> all = new HashMap<>();
        values.forEach((name, text) -> all.put(name, convert(name, text)));
        all.remove(TYPES);
        return Map.copyOf(all);
    }

    /** Returns the correlation id, if there is one. */
    public Optional<String> correlationId() {
        return get(CORRELATION_ID);
    }

    /** Returns a copy with a header added or replaced. The header is a string. */
    public Headers with(String name, String value) {
        Map<String, String> more = new HashMap<>(values);
        more.put(name, value);
        return undeclare(more, name);
    }

    /**
     * Returns a copy with a header added or replaced, and with its type.
     *
     * @param value a {@code Boolean}, {@code Byte}, {@code Short}, {@code Integer}, {@code Long},
     *     {@code Float}, {@code Double} or {@code String}
     * @throws MpregRequestException {@link ErrorCode#BAD_REQUEST} for another value
     */
    public Headers withTyped(String name, Object value) {
        Map<String, String> more = new HashMap<>(values);
        List<String> declarations = declarationsExcept(name);
        put(more, declarations, name, value);
        return declare(more, declarations);
    }

    /**
     * Returns the carried values by their names.
     *
     * @since 0.6
     */
    public Map<String, String> carried() {
        return Collections.unmodifiableMap(CarriedValues.in(values));
    }

    /**
     * Returns a copy with a carried value. It takes precedence over that of the sender's thread.
     *
     * @throws MpregRequestException {@link ErrorCode#BAD_REQUEST} for a bad name, or for a value
     *     that is blank, longer than 256 characters or not on one line
     * @since 0.6
     */
    public Headers withCarried(String name, String value) {
        CarriedValues.check(name, value);
        return with(CARRIED + name, value);
    }

    /** Returns the sender's name, if the sender was authenticated. */
    public Optional<String> principal() {
        return get(PRINCIPAL);
    }

    /** Returns the sender's roles; empty if the sender was not authenticated. */
    public Set<String> roles() {
        String names = values.getOrDefault(ROLES, "");
        return names.isEmpty() ? Set.of() : Set.copyOf(List.of(names.split(",")));
    }

    /** Returns these headers without the named one. */
    public Headers without(String name) {
        if (!values.containsKey(name)) {
            return this;
        }
        Map<String, String> fewer = new HashMap<>(values);
        fewer.remove(name);
        return undeclare(fewer, name);
    }

    /** Returns whether every one of the given headers is here with the same value. */
    public boolean contains(Map<String, String> filter) {
        return values.entrySet().containsAll(filter.entrySet());
    }

    /* A selector calls this for each message, so the declarations are searched and not split. */
    private Object convert(String name, String text) {
        String types = values.get(TYPES);
        if (types == null) {
            return text;
        }
        String key = escape(name);
        int left = Math.max(MAX_SEARCHED, values.size());
        for (int start = 0; start < types.length() && left-- > 0; ) {
            int comma = types.indexOf(',', start);
            int end = comma < 0 ? types.length() : comma;
            while (start < end && types.charAt(start) == ' ' && left-- > 0) {
                start++;
            }
            if (types.startsWith(key, start) && types.startsWith("=", start + key.length())) {
                return parse(types.substring(start + key.length() + 1, end).strip(), text);
            }
            start = end + 1;
        }
        return text;
    }

    private static Object parse(String type, String text) {
        if (text.length() > MAX_NUMBER_LENGTH) {
            return text;
        }
        try {
            return switch (type) {
                case "boolean" ->
                        text.equals("true") || text.equals("false") ? Boolean.valueOf(text) : text;
                case "byte" -> Byte.valueOf(text);
                case "short" -> Short.valueOf(text);
                case "int" -> Integer.valueOf(text);
                case "long" -> Long.valueOf(text);
                case "float" -> Float.valueOf(text);
                case "double" -> Double.valueOf(text);
                default -> text;
            };
        } catch (NumberFormatException e) {
            return text;
        }
    }

    private static void put(
            Map<String, String> all,
            List<String> declarations,
            String name,
            @Nullable Object value) {
        if (name.equals(TYPES)) {
            throw MpregRequestException.field(
                    "headers", "'" + TYPES + "' follows from the other values; leave it out");
        }
        if (value == null || !(value instanceof String || NAMES.containsKey(value.getClass()))) {
            throw MpregRequestException.field(
                    "headers",
                    "'%s' is %s; use a Boolean, Byte, Short, Integer, Long, Float, Double or String"
                            .formatted(
                                    name,
                                    value == null ? "null" : "a " + value.getClass().getName()));
        }
        all.put(name, value.toString());
        if (!(value instanceof String)) {
            declarations.add(escape(name) + '=' + NAMES.get(value.getClass()));
        }
    }

    private Headers undeclare(Map<String, String> changed, String name) {
        return !values.containsKey(TYPES) || name.equals(TYPES)
                ? new Headers(changed)
                : declare(changed, declarationsExcept(name));
    }

    private List<String> declarationsExcept(String name) {
        String own = escape(name) + '=';
        List<String> others = new ArrayList<>();
        for (String declaration : values.getOrDefault(TYPES, "").split(",")) {
            if (!declaration.isBlank() && !declaration.strip().startsWith(own)) {
                others.add(declaration);
            }
        }
        return others;
    }

    /* Sorted, so that equal values make equal headers. */
    private static Headers declare(Map<String, String> all, List<String> declarations) {
        if (declarations.isEmpty()) {
            all.remove(TYPES);
        } else {
            Collections.sort(declarations);
            all.put(TYPES, String.join(",", declarations));
        }
        return new Headers(all);
    }

    private static String escape(String name) {
        return name.replace("%", "%25").replace(",", "%2C").replace("=", "%3D").replace(" ", "%20");
    }
}
