package io.mpreg.wire;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Headers;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.wire.json.RawJson;
import io.mpreg.wire.name.TopicGrammar;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Typed access to a JSON object from a connection or from storage. An invalid field causes an
 * exception that names it. Null counts as absent. An absent number, flag, duration or collection
 * reads as zero or empty, unless the accessor takes a bound.
 *
 * <p><b>Threads.</b> As safe as the map.
 *
 * @param fields the parsed object
 * @param source the origin of the object, which determines strictness and error code
 * @param place the prefix of field names in the errors of a request, such as {@code commands[0].}
 */
public record Fields(Map<?, ?> fields, Source source, String place) {

    /** The length limit of ids that clients choose, which the node keeps and sends back. */
    public static final int MAX_ID_LENGTH = 256;

    private static final Set<String> IDS =
            Set.of("id", "correlationId", "subscription", "consumer", "requestId", "tag");

    /** Maximum precision and scale of a decimal that is converted to an integer. */
    private static final int MAX_DIGITS = 20;

    /** The origin of an object. */
    public enum Source {
        /** A node. Values are read leniently; a wrong one is {@link ErrorCode#PROTOCOL}. */
        NODE,
        /**
         * A client, in an object that may have been stored. Values are read leniently; a wrong one
         * is {@link ErrorCode#BAD_REQUEST}.
         */
        CLIENT,
        /**
         * A request. Numbers must be whole, durations not negative and ids short; a wrong value is
         * {@link ErrorCode#BAD_REQUEST}.
         */
        REQUEST
    }

    /** The fields of an object from a node. */
    public Fields(Map<?, ?> fields) {
        this(fields, Source.NODE, "");
    }

    public Fields(Map<?, ?> fields, Source source) {
        this(fields, source, "");
    }

    /** Returns the fields of an object from a node, or no fields for any other value. */
    public static Fields of(@Nullable Object object) {
        return new Fields(object instanceof Map<?, ?> map ? map : Map.of());
    }

    /** Returns the fields of a request. */
    public static Fields request(Map<?, ?> object) {
        return new Fields(object, Source.REQUEST, "");
    }

    public boolean isRequest() {
        return source == Source.REQUEST;
    }

    public boolean has(String name) {
        return fields.get(name) != null;
    }

    /** Returns these fields, and fails if one is absent. */
    public Fields requiring(String name) {
        if (!has(name)) {
            throw invalid(name, "it is missing");
        }
        return this;
    }

    public String text(String name) {
        return optionalText(name)
                .orElseThrow(
                        () ->
                                isRequest()
                                        ? invalid(name, "it is missing")
                                        : wrong(name, "a string"));
    }

    public String text(String name, String absent) {
        return optionalText(name).orElse(absent);
    }

    public Optional<String> optionalText(String name) {
        Optional<String> text = field(name, String.class, "a string");
        int length = text.isPresent() ? text.get().length() : 0;
        if (length > MAX_ID_LENGTH && isRequest() && IDS.contains(name)) {
            throw invalid(
                    name,
                    "it has " + length + " characters, at most " + MAX_ID_LENGTH + " are allowed");
        }
        return text;
    }

    public boolean flag(String name) {
        return flag(name, false);
    }

    public boolean flag(String name, boolean absent) {
        return field(name, Boolean.class, "true or false").orElse(absent);
    }

    public long whole(String name) {
        Object value = fields.get(name);
        if (value instanceof Long || value instanceof Integer) {
            return ((Number) value).longValue();
        }
        if (value == null || !isRequest()) {
            // Values beyond the range of a long saturate instead of wrapping.
            return (long) number(name);
        }
        if (value instanceof BigDecimal decimal
                && Math.abs((long) decimal.scale()) <= MAX_DIGITS
                && decimal.precision() <= MAX_DIGITS) {
            try {
                return decimal.longValueExact();
            } catch (ArithmeticException e) {
                throw wrong(name, "a whole number");
            }
        }
        throw wrong(name, "a whole number");
    }

    /** Reads a number, and caps it at the range of an int. */
    public int integer(String name) {
        return (int) Math.max(Integer.MIN_VALUE, Math.min(Integer.MAX_VALUE, whole(name)));
    }

    /** Reads a number that must be present and within a bound. */
    public int integer(String name, int least) {
        long value = requiring(name).whole(name);
        if (value < least || value > Integer.MAX_VALUE) {
            throw wrong(name, "from " + least + " to " + Integer.MAX_VALUE + ", is " + value);
        }
        return (int) value;
    }

    public int integer(String name, int absent, int least) {
        return has(name) ? integer(name, least) : absent;
    }

    public double number(String name) {
        return field(name, Number.class, "a number").map(Number::doubleValue).orElse(0.0);
    }

    public Duration millis(String name) {
        long value = whole(name);
        if (value < 0 && isRequest()) {
            throw invalid(name, "it must not be negative, is " + value);
        }
        return isRequest() ? Millis.bounded(Duration.ofMillis(value)) : Duration.ofMillis(value);
    }

    public Optional<Duration> optionalMillis(String name) {
        return has(name) ? Optional.of(millis(name)) : Optional.empty();
    }

    /** Reads a positive duration in milliseconds. */
    public Optional<Duration> timeout(String name) {
        Optional<Duration> limit = optionalMillis(name);
        if (limit.isPresent() && limit.get().isZero()) {
            throw wrong(name, "positive");
        }
        return limit;
    }

    public Ulid ulid(String name) {
        String text = text(name);
        if (!Ulid.isValid(text)) {
            throw isNot(name, text, "a ULID");
        }
        return Ulid.parse(text);
    }

    public Optional<Ulid> optionalUlid(String name) {
        return has(name) ? Optional.of(ulid(name)) : Optional.empty();
    }

    /** Reads an instant, given as text or, in a request, as epoch milliseconds. */
    public Instant instant(String name) {
        try {
            return isRequest() && fields.get(name) instanceof Number
                    ? InstantText.ofMillis(whole(name))
                    : InstantText.parse(text(name));
        } catch (DateTimeException e) {
            throw isRequest()
                    ? invalid(name, String.valueOf(e.getMessage()))
                    : wrong(name, "a time in ISO-8601");
        }
    }

    public Instant instant(String name, Instant absent) {
        return has(name) ? instant(name) : absent;
    }

    public Optional<Instant> optionalInstant(String name) {
        return has(name) ? Optional.of(instant(name)) : Optional.empty();
    }

    public <E extends Enum<E>> Optional<E> choice(String name, Class<E> type) {
        Optional<String> text = optionalText(name);
        if (text.isEmpty()) {
            return Optional.empty();
        }
        String wanted = text.get().toUpperCase(Locale.ROOT).replace('-', '_');
        for (E constant : type.getEnumConstants()) {
            if (constant.name().equals(wanted)) {
                return Optional.of(constant);
            }
        }
        throw isNot(name, text.get(), "one of " + List.of(type.getEnumConstants()));
    }

    public <E extends Enum<E>> E choice(String name, Class<E> type, E absent) {
        return choice(name, type).orElse(absent);
    }

    /** Returns the payload of a value; JSON null if the field is absent. */
    public Payload payload(String name) {
        try {
            return Payloads.fromFrame(fields.get(name));
        } catch (MpregException e) {
            throw isRequest() ? invalid(name, String.valueOf(e.getMessage())) : e;
        }
    }

    /** Reads a field that the parser kept as raw JSON. */
    public Optional<RawJson> raw(String name) {
        return fields.get(name) instanceof RawJson raw && raw.utf8()[0] != 'n'
                ? Optional.of(raw)
                : Optional.empty();
    }

    public Headers headers() {
        Map<String, String> given = strings("headers");
        return given.isEmpty() ? Headers.NONE : new Headers(given);
    }

    /** Reads the headers, and adds the object's correlation id, if any. */
    public Headers correlatedHeaders() {
        Headers headers = headers();
        Optional<String> id = correlationId();
        // A header that has the id already keeps its type.
        return id.isPresent() && !id.equals(headers.correlationId())
                ? headers.with(Headers.CORRELATION_ID, id.get())
                : headers;
    }

    public Optional<String> correlationId() {
        return optionalText(Headers.CORRELATION_ID);
    }

    /** Reads an object of strings. */
    public Map<String, String> strings(String name) {
        Map<?, ?> object = field(name, Map.class, "an object").orElse(Map.of());
        if (object.isEmpty()) {
            return Map.of();
        }
        Map<String, String> strings = new LinkedHashMap<>();
        object.forEach(
                (key, value) -> {
                    if (!(value instanceof String) && isRequest()) {
                        throw wrong(name + "." + key, "a string");
                    }
                    strings.put((String) key, String.valueOf(value));
                });
        return strings;
    }

    public List<String> texts(String name) {
        List<String> texts = new ArrayList<>();
        for (Object item : items(name)) {
            if (!(item instanceof String text)) {
                throw wrong(name, "a list of strings");
            }
            texts.add(text);
        }
        return texts;
    }

    /** Reads topic patterns. An error names the invalid item. */
    public List<String> patterns(String name) {
        List<String> patterns = texts(name);
        for (int i = 0; i < patterns.size(); i++) {
            String pattern = patterns.get(i);
            validate(name + "[" + i + "]", () -> TopicGrammar.checkPattern(pattern));
        }
        return patterns;
    }

    /** Returns the object in a field, or an empty object if the field is absent. */
    public Fields object(String name) {
        Map<?, ?> object = field(name, Map.class, "an object").orElse(Map.of());
        return new Fields(object, source, isRequest() ? place + name + "." : "");
    }

    public Optional<Fields> optionalObject(String name) {
        return has(name) ? Optional.of(object(name)) : Optional.empty();
    }

    public List<Fields> objects(String name) {
        List<Fields> objects = new ArrayList<>();
        for (Object item : items(name)) {
            if (!(item instanceof Map<?, ?> map)) {
                throw wrong(name, "a list of objects");
            }
            String inner = isRequest() ? place + name + "[" + objects.size() + "]." : "";
            objects.add(new Fields(map, source, inner));
        }
        return objects;
    }

    public List<?> items(String name) {
        return field(name, List.class, "a list").orElse(List.of());
    }

    /** Returns every field of this object, converted, in the order of the frame. */
    public <T> Map<String, T> each(Function<@Nullable Object, T> conversion) {
        Map<String, T> all = new LinkedHashMap<>();
        fields.forEach((name, value) -> all.put((String) name, conversion.apply(value)));
        return all;
    }

    /** Returns every field of this object as text. */
    public Map<String, String> texts() {
        return each(String::valueOf);
    }

    /** Runs a check, and attributes its failure to a field. */
    public void validate(String name, Runnable check) {
        try {
            check.run();
        } catch (MpregRequestException e) {
            Object reason = e.details().get("reason");
            throw invalid(name, String.valueOf(reason == null ? e.getMessage() : reason));
        }
    }

    /** Returns the failure for an invalid field. */
    public MpregException invalid(String name, String reason) {
        return source == Source.NODE
                ? unreadable(name, "is invalid: " + reason)
                : MpregRequestException.field(place + name, reason);
    }

    /** Shortens a value of a client for an error message. */
    public static String shortened(@Nullable Object value) {
        String text = String.valueOf(value);
        return text.length() <= 100 ? text : text.substring(0, 100) + "...";
    }

    private <T> Optional<T> field(String name, Class<T> type, String wanted) {
        Object value = fields.get(name);
        if (value != null && !type.isInstance(value)) {
            throw wrong(name, wanted);
        }
        return Optional.ofNullable(type.cast(value));
    }

    private MpregException isNot(String name, String text, String wanted) {
        return isRequest()
                ? invalid(name, "'" + shortened(text) + "' is not " + wanted)
                : wrong(name, wanted);
    }

    private MpregException wrong(String name, String wanted) {
        return source == Source.NODE
                ? unreadable(name, "is not " + wanted)
                : invalid(name, "it must be " + wanted);
    }

    private static MpregException unreadable(String name, String fault) {
        return MpregException.of(
                ErrorCode.PROTOCOL,
                "the node sent a frame whose field '" + name + "' " + fault,
                Map.of("field", name));
    }
}
