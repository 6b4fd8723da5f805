package io.mpreg.wire.form;

import io.mpreg.api.Headers;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.wire.Fields;
import io.mpreg.wire.Millis;
import io.mpreg.wire.Payloads;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The types of single values.
 *
 * <p>A request must have each text, number, duration and time. In the object of a node, they read
 * as empty or zero if they are absent. Ids and constants are always needed. An absent flag is
 * false, an absent payload is JSON null, and an absent collection is empty.
 */
public final class FieldTypes {

    /* With a fixed number of digits, so that times sort as text. */
    private static final DateTimeFormatter MILLISECONDS =
            new DateTimeFormatterBuilder().appendInstant(3).toFormatter(Locale.ROOT);

    public static final FieldType<String> TEXT =
            new Textual<>((in, name) -> needed(in, name).text(name, ""), text -> text, false);

    public static final FieldType<Boolean> FLAG = FieldType.of(Fields::flag, flag -> flag);

    public static final FieldType<Integer> INTEGER = integerFrom(Integer.MIN_VALUE);

    public static final FieldType<Long> WHOLE = wholeFrom(Long.MIN_VALUE);

    public static final FieldType<Double> NUMBER =
            FieldType.of((in, name) -> needed(in, name).number(name), number -> number);

    /** A number that is written without its fraction. */
    public static final FieldType<Double> ROUNDED = FieldType.of(NUMBER::read, Math::round);

    /** A duration in whole milliseconds. */
    public static final FieldType<Duration> MILLIS =
            FieldType.of((in, name) -> needed(in, name).millis(name), Millis::of);

    public static final FieldType<Duration> NANOS =
            WHOLE.convert(Duration::ofNanos, time -> Millis.bounded(time).toNanos());

    /** A time in ISO-8601, written with milliseconds. */
    public static final FieldType<Instant> TIME =
            FieldType.of(
                    (in, name) -> needed(in, name).instant(name, Instant.EPOCH),
                    MILLISECONDS::format);

    /** A time in ISO-8601, written with as many digits as it needs. */
    public static final FieldType<Instant> EXACT_TIME = FieldType.of(TIME::read, Instant::toString);

    public static final FieldType<Ulid> ULID = new Textual<>(Fields::ulid, Ulid::toString, false);

    public static final FieldType<Payload> PAYLOAD =
            FieldType.of(Fields::payload, Payloads::toFrame);

    public static final FieldType<Headers> HEADERS =
            FieldType.of((in, name) -> new Headers(in.strings(name)), Headers::values);

    /** An object of strings. */
    public static final FieldType<Map<String, String>> STRINGS =
            FieldType.of(Fields::strings, all -> all);

    /** A list of topic patterns. */
    public static final FieldType<List<String>> PATTERNS =
            FieldType.of(Fields::patterns, all -> all);

    /** Bytes in base64. */
    public static final FieldType<byte[]> BYTES =
            TEXT.convert(Base64.getDecoder()::decode, Base64.getEncoder()::encodeToString);

    /** Any JSON value, as {@link io.mpreg.wire.json.Json} has it. Null reads as an empty text. */
    public static final FieldType<Object> ANY =
            FieldType.of(
                    (in, name) -> in.fields().get(name) == null ? "" : in.fields().get(name),
                    value -> value);

    /** An object of any values, written in the order of its names. Null values are not read. */
    public static final FieldType<Map<String, Object>> OBJECT =
            FieldType.of(
                    (in, name) -> {
                        Map<String, Object> all = new LinkedHashMap<>();
                        in.object(name)
                                .fields()
                                .forEach(
                                        (key, value) ->
                                                all.computeIfAbsent((String) key, any -> value));
                        return all;
                    },
                    TreeMap::new);

    static final FieldType<Duration> EXACT_DURATION =
            TEXT.convert(Duration::parse, Duration::toString).orElse(Duration.ZERO);

    static final FieldType<Double> EXACT_NUMBER =
            TEXT.convert(Double::valueOf, Object::toString).orElse(0.0);

    static final FieldType<Payload> EXACT_PAYLOAD =
            FieldType.<Payload>of(
                            (in, name) ->
                                    new Payload(
                                            in.object(name).text("type"),
                                            BYTES.read(in.object(name), "bytes")),
                            payload ->
                                    Map.of(
                                            "type",
                                            payload.contentType(),
                                            "bytes",
                                            Base64.getEncoder().encodeToString(payload.bytes())))
                    .orElse(Payload.NULL);

    private FieldTypes() {}

    /** Returns the type of an int that has a lower bound in requests. */
    public static FieldType<Integer> integerFrom(int least) {
        return FieldType.of(
                (in, name) -> in.isRequest() ? in.integer(name, least) : in.integer(name),
                number -> number);
    }

    /** Returns the type of a long that has a lower bound in requests. */
    public static FieldType<Long> wholeFrom(long least) {
        return FieldType.of(
                (in, name) -> {
                    long value = needed(in, name).whole(name);
                    if (value < least && in.isRequest()) {
                        throw in.invalid(name, "it must be at least " + least + ", is " + value);
                    }
                    return value;
                },
                number -> number);
    }

    /** Returns the type of a constant, which is written by its name and read in any case. */
    public static <E extends Enum<E>> FieldType<E> choice(Class<E> type) {
        return new Textual<>(
                (in, name) -> in.requiring(name).choice(name, type).orElseThrow(),
                Enum::name,
                true);
    }

    /** Returns the type of a set of constants. It skips those that only a later node knows. */
    public static <E extends Enum<E>> FieldType<Set<E>> choices(Class<E> type) {
        FieldType<Set<E>> strict = choice(type).set();
        return FieldType.of(
                (in, name) ->
                        in.isRequest()
                                ? strict.read(in, name)
                                : Stream.of(type.getEnumConstants())
                                        .filter(one -> in.texts(name).contains(one.name()))
                                        .collect(Collectors.toSet()),
                strict::json);
    }

    /** Returns the type of a list that must not be empty in requests. */
    public static <V> FieldType<List<V>> notEmpty(FieldType<List<V>> list) {
        return FieldType.of(
                (in, name) -> {
                    List<V> all = list.read(in, name);
                    if (all.isEmpty() && in.isRequest()) {
                        throw in.invalid(name, "at least one is needed");
                    }
                    return all;
                },
                list::json);
    }

    private static Fields needed(Fields in, String name) {
        return in.isRequest() ? in.requiring(name) : in;
    }

    /**
     * A value that is written as a string.
     *
     * @param indexed whether the error for an item of a list names its index
     */
    private record Textual<V>(
            BiFunction<Fields, String, V> reader, Function<V, String> writer, boolean indexed)
            implements FieldType<V> {

        @Override
        public V read(Fields in, String name) {
            return reader.apply(in, name);
        }

        @Override
        public @Nullable Object json(V value) {
            return writer.apply(value);
        }

        @Override
        public List<V> readAll(Fields in, String name) {
            List<V> all = new ArrayList<>();
            for (String text : in.texts(name)) {
                all.add(readValue(in, indexed ? name + "[" + all.size() + "]" : name, text));
            }
            return all;
        }
    }
}
