package io.mpreg.api.codec.jsonb;

import io.mpreg.wire.json.JsonCursor;
import io.mpreg.wire.json.JsonWriter;
import java.lang.invoke.MethodType;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * The plans of value types and enums, in the default formats of JSON-B. <b>Threads.</b> Stateless.
 */
final class ScalarPlans {

    static final ValuePlan STRING =
            new Scalar((out, value) -> write(out, (String) value), JsonCursor::readString);

    private static final Map<Class<?>, ValuePlan> TABLE =
            Map.ofEntries(
                    Map.entry(String.class, STRING),
                    Map.entry(
                            Long.class,
                            new Scalar(
                                    (out, value) -> out.whole((Long) value), JsonCursor::readLong)),
                    Map.entry(
                            Integer.class,
                            new Scalar(
                                    (out, value) -> out.whole((Integer) value),
                                    in -> Math.toIntExact(in.readLong()))),
                    Map.entry(
                            Double.class,
                            new Scalar(
                                    (out, value) ->
                                            out.plain(Double.toString(usual((Double) value))),
                                    in -> usual(Double.parseDouble(in.readNumber())))),
                    unquoted(Short.class, in -> Short.valueOf(in.readNumber())),
                    unquoted(Boolean.class, JsonCursor::readBoolean),
                    unquoted(BigDecimal.class, JsonCursor::readDecimal),
                    unquoted(BigInteger.class, in -> new BigInteger(in.readNumber())),
                    quoted(UUID.class, UUID::toString, UUID::fromString),
                    quoted(Duration.class, Duration::toString, Duration::parse),
                    quoted(Instant.class, Instant::toString, Instant::parse),
                    quoted(LocalDate.class, LocalDate::toString, ScalarPlans::date),
                    quoted(
                            LocalTime.class,
                            DateTimeFormatter.ISO_LOCAL_TIME::format,
                            LocalTime::parse),
                    quoted(
                            LocalDateTime.class,
                            DateTimeFormatter.ISO_LOCAL_DATE_TIME::format,
                            LocalDateTime::parse),
                    quoted(
                            OffsetDateTime.class,
                            DateTimeFormatter.ISO_OFFSET_DATE_TIME::format,
                            OffsetDateTime::parse),
                    quoted(
                            ZonedDateTime.class,
                            DateTimeFormatter.ISO_ZONED_DATE_TIME::format,
                            ZonedDateTime::parse));

    private record Scalar(
            BiConsumer<JsonWriter, Object> writer, Function<JsonCursor, Object> reader)
            implements ValuePlan {
        @Override
        public void write(JsonWriter out, Object value) {
            writer.accept(out, value);
        }

        @Override
        public Object read(JsonCursor in) {
            return reader.apply(in);
        }
    }

    private ScalarPlans() {}

    static Optional<ValuePlan> of(Class<?> type) {
        return Optional.ofNullable(TABLE.get(MethodType.methodType(type).wrap().returnType()));
    }

    static ValuePlan ofEnum(Class<?> type) {
        Map<String, Object> constants = new HashMap<>();
        for (Object constant : type.getEnumConstants()) {
            constants.put(((Enum<?>) constant).name(), constant);
        }
        return quoted(
                        type,
                        constant -> ((Enum<?>) constant).name(),
                        name -> Objects.requireNonNull(constants.get(name)))
                .getValue();
    }

    private static Map.Entry<Class<?>, ValuePlan> unquoted(
            Class<?> type, Function<JsonCursor, Object> reader) {
        return Map.entry(
                type, new Scalar((out, value) -> out.plain(type.cast(value).toString()), reader));
    }

    private static <T> Map.Entry<Class<?>, ValuePlan> quoted(
            Class<T> type, Function<T, String> print, Function<String, Object> parse) {
        return Map.entry(
                type,
                new Scalar(
                        (out, value) -> out.string(print.apply(type.cast(value))),
                        in -> parse.apply(in.readString())));
    }

    /* The provider has short escapes for these two characters, and MPREG's writer has not. */
    private static void write(JsonWriter out, String text) {
        ValuePlan.require(text.indexOf('\b') < 0 && text.indexOf('\f') < 0);
        out.string(text);
    }

    private static double usual(double number) {
        ValuePlan.require(Double.isFinite(number) && Double.compare(number, -0.0) != 0);
        return number;
    }

    /* The JDK's parser takes longer than the whole rest of a small record. */
    private static LocalDate date(String text) {
        ValuePlan.require(text.length() == 10 && text.charAt(4) == '-' && text.charAt(7) == '-');
        return LocalDate.of(digits(text, 0, 4), digits(text, 5, 7), digits(text, 8, 10));
    }

    private static int digits(String text, int from, int to) {
        int number = 0;
        for (int i = from; i < to; i++) {
            int digit = text.charAt(i) - '0';
            ValuePlan.require(digit >= 0 && digit <= 9);
            number = number * 10 + digit;
        }
        return number;
    }
}
