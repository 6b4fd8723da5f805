package io.mpreg.engine.session.core;

import io.mpreg.api.Headers;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.engine.topic.TopicPattern;
import io.mpreg.wire.InstantText;
import io.mpreg.wire.Payloads;
import io.mpreg.wire.json.RawJson;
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
import org.jspecify.annotations.Nullable;

/**
 * Typed access to the fields of a request or of a nested object. A wrong type causes a {@link
 * io.mpreg.api.ErrorCode#BAD_REQUEST} that names the field. Null counts as absent.
 *
 * @param place the prefix of field names in errors, such as {@code commands[0].}
 * @param values the parsed fields
 */
public record RequestFields(String place, Map<?, ?> values) {

    /** Maximum precision and scale of a decimal that is converted to an integer. */
    private static final int MAX_DIGITS = 20;

    /** Ids that clients choose, which the node keeps and sends back. */
    private static final Set<String> IDS =
            Set.of("id", "correlationId", "subscription", "consumer", "requestId", "tag");

    public static final int MAX_ID_LENGTH = 256;

    private static final long MAX_MILLIS = Duration.ofDays(36_500).toMillis();

    public boolean has(String name) {
        return values.get(name) != null;
    }

    public String text(String name) {
        return optionalText(name).orElseThrow(() -> invalid(name, "it is missing"));
    }

    public String text(String name, String absent) {
        return optionalText(name).orElse(absent);
    }

    public Optional<String> optionalText(String name) {
        Optional<String> text = field(name, String.class, "a string");
        if (text.isPresent() && text.get().length() > MAX_ID_LENGTH && IDS.contains(name)) {
            throw invalid(
                    name,
                    "it has "
                            + text.get().length()
                            + " characters, at most "
                            + MAX_ID_LENGTH
                            + " are allowed");
        }
        return text;
    }

    public boolean flag(String name, boolean absent) {
        return field(name, Boolean.class, "true or false").orElse(absent);
    }

    public int integer(String name, int absent, int least) {
        return has(name) ? integer(name, least) : absent;
    }

    public int integer(String name, int least) {
        long value = number(name);
        if (value < least || value > Integer.MAX_VALUE) {
            throw invalid(
                    name,
                    "it must be from " + least + " to " + Integer.MAX_VALUE + ", is " + value);
        }
        return (int) value;
    }

    public long number(String name) {
        Object value = values.get(name);
        if (value instanceof Long number) {
            return number;
        }
        if (value instanceof BigDecimal decimal
                && Math.abs((long) decimal.scale()) <= MAX_DIGITS
                && decimal.precision() <= MAX_DIGITS) {
            try {
                return decimal.longValueExact();
            } catch (ArithmeticException e) {
                throw invalid(name, "it must be a whole number");
            }
        }
        throw invalid(name, value == null ? "it is missing" : "it must be a whole number");
    }

    public double decimal(String name) {
        return field(name, Number.class, "a number")
                .orElseThrow(() -> invalid(name, "it is missing"))
                .doubleValue();
    }

    public Optional<Duration> millis(String name) {
        return has(name) ? Optional.of(requiredMillis(name)) : Optional.empty();
    }

    /** Reads a positive duration in milliseconds. */
    public Optional<Duration> timeout(String name) {
        Optional<Duration> limit = millis(name);
        if (limit.isPresent() && limit.get().isZero()) {
            throw invalid(name, "it must be positive");
        }
        return limit;
    }

    public Duration millis(String name, Duration absent) {
        return has(name) ? requiredMillis(name) : absent;
    }

    private Duration requiredMillis(String name) {
        long value = number(name);
        if (value < 0) {
            throw invalid(name, "it must not be negative, is " + value);
        }
        return Duration.ofMillis(Math.min(value, MAX_MILLIS));
    }

    /** Reads an instant, given as text or as epoch milliseconds. */
    public Optional<Instant> instant(String name) {
        try {
            return values.get(name) instanceof Number
                    ? Optional.of(InstantText.ofMillis(number(name)))
                    : optionalText(name).map(InstantText::parse);
        } catch (DateTimeException e) {
            throw invalid(name, String.valueOf(e.getMessage()));
        }
    }

    public Optional<Ulid> ulid(String name) {
        Optional<String> text = optionalText(name);
        if (text.isPresent() && !Ulid.isValid(text.get())) {
            throw invalid(name, "'" + shortened(text.get()) + "' is not a ULID");
        }
        return text.map(Ulid::parse);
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
        throw invalid(
                name,
                "'"
                        + shortened(text.get())
                        + "' is not one of "
                        + List.of(type.getEnumConstants()));
    }

    public <E extends Enum<E>> E choice(String name, Class<E> type, E absent) {
        return choice(name, type).orElse(absent);
    }

    /** Reads a payload. An absent field yields JSON null. */
    public Payload payload(String name) {
        try {
            return Payloads.fromFrame(values.get(name));
        } catch (MpregException e) {
            throw invalid(name, String.valueOf(e.getMessage()));
        }
    }

    /** Reads a field that the parser kept as raw JSON. Null counts as absent. */
    public Optional<RawJson> raw(String name) {
        Object value = values.get(name);
        return value instanceof RawJson raw && !isNull(raw) ? Optional.of(raw) : Optional.empty();
    }

    static boolean isNull(RawJson raw) {
        return raw.utf8().length == 4 && raw.utf8()[0] == 'n';
    }

    public List<String> texts(String name) {
        List<String> texts = new ArrayList<>();
        for (Object item : items(name)) {
            if (!(item instanceof String text)) {
                throw invalid(name, "it must be a list of strings");
            }
            texts.add(text);
        }
        return texts;
    }

    /** Reads topic patterns. An error names the invalid element. */
    public List<String> patterns(String name) {
        List<String> patterns = texts(name);
        for (int i = 0; i < patterns.size(); i++) {
            String pattern = patterns.get(i);
            validate(name + "[" + i + "]", () -> TopicPattern.of(pattern));
        }
        return patterns;
    }

    /** Runs a check and attributes its failure to the field. */
    public void validate(String name, Runnable check) {
        try {
            check.run();
        } catch (MpregRequestException e) {
            Object reason = e.details().get("reason");
            throw invalid(name, String.valueOf(reason == null ? e.getMessage() : reason));
        }
    }

    List<?> items(String name) {
        return field(name, List.class, "a list").orElse(List.of());
    }

    /** Reads an object of strings, such as headers. */
    public Map<String, String> strings(String name) {
        Map<?, ?> object = field(name, Map.class, "an object").orElse(Map.of());
        if (object.isEmpty()) {
            return Map.of();
        }
        Map<String, String> strings = new LinkedHashMap<>();
        object.forEach(
                (key, value) -> {
                    if (!(value instanceof String text)) {
                        throw invalid(name + "." + key, "it must be a string");
                    }
                    strings.put((String) key, text);
                });
        return strings;
    }

    public Optional<RequestFields> object(String name) {
        return field(name, Map.class, "an object")
                .map(map -> new RequestFields(place + name + ".", (Map<?, ?>) map));
    }

    public List<RequestFields> objects(String name) {
        List<RequestFields> objects = new ArrayList<>();
        for (Object item : items(name)) {
            if (!(item instanceof Map<?, ?> map)) {
                throw invalid(name, "it must be a list of objects");
            }
            objects.add(new RequestFields(place + name + "[" + objects.size() + "].", map));
        }
        return objects;
    }

    /** Reads the headers and adds the request's correlation id, if any. */
    public Headers headers() {
        Map<String, String> given = strings("headers");
        Headers headers = given.isEmpty() ? Headers.NONE : new Headers(given);
        Optional<String> correlation = correlationId();
        return correlation.isPresent()
                ? headers.with(Headers.CORRELATION_ID, correlation.get())
                : headers;
    }

    public Optional<String> correlationId() {
        return optionalText("correlationId");
    }

    private <T> Optional<T> field(String name, Class<T> type, String wanted) {
        Object value = values.get(name);
        if (value != null && !type.isInstance(value)) {
            throw invalid(name, "it must be " + wanted);
        }
        return Optional.ofNullable(type.cast(value));
    }

    public MpregRequestException invalid(String name, String reason) {
        return MpregRequestException.field(place + name, reason);
    }

    public static String shortened(@Nullable Object value) {
        String text = String.valueOf(value);
        return text.length() <= 100 ? text : text.substring(0, 100) + "...";
    }
}
