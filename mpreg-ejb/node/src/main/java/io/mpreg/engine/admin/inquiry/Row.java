package io.mpreg.engine.admin.inquiry;

import io.mpreg.wire.Fields;
import io.mpreg.wire.form.FieldType;
import io.mpreg.wire.form.FieldTypes;
import io.mpreg.wire.form.Form;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A JSON object of a response, built field by field. Paging sorts and searches rows by the names of
 * their fields. {@link Fields} reads one.
 */
public final class Row extends LinkedHashMap<String, Object> {
    private static final long serialVersionUID = 1L;

    /** A row between members. */
    public static final FieldType<Row> TYPE =
            FieldType.of((in, name) -> of(in.object(name).fields()), row -> row);

    /**
     * Returns the form of a record that may hold rows, and whose numbers are rounded like theirs.
     */
    public static <T extends Record> Form<T> form(Class<T> type) {
        return Form.builder(type)
                .with(Row.class, TYPE)
                .with(Double.class, FieldTypes.NUMBER.convert(read -> read, Row::rounded))
                .build();
    }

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
            put(name, FieldTypes.TIME.json(time));
        } else if (value instanceof Enum<?> constant) {
            put(name, constant.name());
        } else if (value instanceof Double number) {
            put(name, rounded(number));
        } else if (value != null) {
            put(name, value);
        }
        return this;
    }

    /** Copies fields of another object. */
    public Row withFrom(Map<?, ?> other, String... names) {
        for (String name : names) {
            with(name, other.get(name));
        }
        return this;
    }

    static double rounded(double number) {
        return Math.round(number * 1e4) / 1e4;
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
                            double before = Fields.of(sum).number(name);
                            double both =
                                    name.endsWith("Ms")
                                            ? Math.max(before, number.doubleValue())
                                            : before + number.doubleValue();
                            sum.with(
                                    name,
                                    both == Math.rint(both) ? (Object) (long) both : (Object) both);
                        }
                    });
        }
        return sum;
    }
}
