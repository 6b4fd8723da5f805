package io.mpreg.api.codec;

import io.mpreg.api.Ulid;
import io.mpreg.wire.json.JsonException;
import io.mpreg.wire.json.Scalars;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Decodes numbers, text and the JDK types that have a standard text form. */
final class PlainScalar {

    private static final Map<Class<?>, Function<String, Object>> TEXTS =
            Map.ofEntries(
                    Map.entry(Instant.class, Instant::parse),
                    Map.entry(LocalDate.class, LocalDate::parse),
                    Map.entry(LocalTime.class, LocalTime::parse),
                    Map.entry(LocalDateTime.class, LocalDateTime::parse),
                    Map.entry(OffsetDateTime.class, OffsetDateTime::parse),
                    Map.entry(OffsetTime.class, OffsetTime::parse),
                    Map.entry(ZonedDateTime.class, ZonedDateTime::parse),
                    Map.entry(Year.class, Year::parse),
                    Map.entry(YearMonth.class, YearMonth::parse),
                    Map.entry(MonthDay.class, MonthDay::parse),
                    Map.entry(Duration.class, Duration::parse),
                    Map.entry(Period.class, Period::parse),
                    Map.entry(ZoneId.class, ZoneId::of),
                    Map.entry(ZoneOffset.class, ZoneOffset::of),
                    Map.entry(UUID.class, UUID::fromString),
                    Map.entry(Ulid.class, Ulid::parse),
                    Map.entry(URI.class, URI::create));

    private PlainScalar() {}

    static @Nullable Object absent(Class<?> type) {
        if (type == OptionalInt.class) {
            return OptionalInt.empty();
        }
        if (type == OptionalLong.class) {
            return OptionalLong.empty();
        }
        return type == OptionalDouble.class ? OptionalDouble.empty() : null;
    }

    static Object of(Object tree, Class<?> type) {
        if (Scalars.has(type)) {
            return Scalars.of(tree, type);
        }
        if (type == OptionalInt.class) {
            return OptionalInt.of((int) Scalars.of(tree, int.class));
        }
        if (type == OptionalLong.class) {
            return OptionalLong.of((long) Scalars.of(tree, long.class));
        }
        if (type == OptionalDouble.class) {
            return OptionalDouble.of((double) Scalars.of(tree, double.class));
        }
        if (type == String.class && (tree instanceof Number || tree instanceof Boolean)) {
            return tree.toString();
        }
        if (tree instanceof String text) {
            return text(text, type);
        }
        throw new JsonException(
                type.getName() + " does not fit; the plain codec supports JDK values and records");
    }

    private static Object text(String text, Class<?> type) {
        Function<String, Object> parser = TEXTS.get(type);
        if (parser != null) {
            return parser.apply(text);
        }
        if (type.isEnum()) {
            for (Object constant : type.getEnumConstants()) {
                if (((Enum<?>) constant).name().equals(text)) {
                    return constant;
                }
            }
            throw new JsonException("'" + text + "' is not a constant of " + type.getName());
        }
        throw new JsonException("text is not a valid " + type.getName());
    }
}
