package io.mpreg.engine.admin.inquiry;

import io.mpreg.wire.Fields;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A JSON object in an answer. It reads the same whether it was built here or came from another
 * member.
 */
public final class Row extends LinkedHashMap<String, Object> {
    private static final long serialVersionUID = 1L;

    /* With a fixed number of digits, so that times sort as text. */
    private static final DateTimeFormatter TIME =
            new DateTimeFormatterBuilder().appendInstant(3).toFormatter(Locale.ROOT);

    /** Returns an object as a row; anything else gives an empty one. */
    public static Row of(@Nullable Object object) {
        if (object instanceof Row row) {
            return row;
        }
        Row row = new Row();
        Fields.of(object).fields().forEach((name, value) -> row.with((String) name, value));
        return row;
    }

    /** Sets a field, unless the value is null or an empty {@link Optional}. */
    public Row with(String name, @Nullable Object value) {
        if (value instanceof Optional<?> optional) {
            return with(name, optional.orElse(null));
        }
        if (value instanceof Instant time) {
            put(name, TIME.format(time));
        } else if (value instanceof Enum<?> constant) {
            put(name, constant.name());
        } else if (value instanceof Double number) {
            put(name, rounded(number));
        } else if (value != null) {
            put(name, value);
        }
        return this;
    }

    /** Copies fields of another row. */
    public Row withFrom(Row other, String... names) {
        for (String name : names) {
            with(name, other.get(name));
        }
        return this;
    }

    static double rounded(double number) {
        return Math.round(number * 1e4) / 1e4;
    }

    /** Returns a text; empty if absent. */
    public String text(String name) {
        return get(name) instanceof String text ? text : "";
    }

    /** Returns a number; 0 if absent. */
    public double number(String name) {
        return get(name) instanceof Number number ? number.doubleValue() : 0;
    }

    public long whole(String name) {
        return get(name) instanceof Number number ? number.longValue() : 0;
    }

    public boolean flag(String name) {
        return get(name) instanceof Boolean flag && flag;
    }

    public Row row(String name) {
        return of(get(name));
    }

    public List<?> list(String name) {
        return get(name) instanceof List<?> list ? list : List.of();
    }

    public List<Row> rows(String name) {
        return list(name).stream().map(Row::of).toList();
    }

    /**
     * Adds up the numbers of several members. Of durations, whose names end in {@code Ms}, it keeps
     * the longest.
     */
    public static Row sum(Collection<Row> parts) {
        Row sum = new Row();
        for (Row part : parts) {
            part.forEach(
                    (name, value) -> {
                        if (value instanceof Number number) {
                            double both =
                                    name.endsWith("Ms")
                                            ? Math.max(sum.number(name), number.doubleValue())
                                            : sum.number(name) + number.doubleValue();
                            sum.with(
                                    name,
                                    both == Math.rint(both) ? (Object) (long) both : (Object) both);
                        }
                    });
        }
        return sum;
    }
}
