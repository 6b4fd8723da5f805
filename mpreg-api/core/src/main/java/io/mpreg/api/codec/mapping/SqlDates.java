package io.mpreg.api.codec.mapping;

import java.time.LocalDate;
import java.time.LocalTime;
import java.time.format.DateTimeFormatter;
import java.util.regex.Pattern;

/**
 * The days and times of {@code java.sql} in a member of the type {@code java.util.Date}, where JPA
 * puts them. Each is written in the form of its class, and that form is read as that class.
 */
public final class SqlDates {
    private static final Pattern DAY = Pattern.compile("\\d{4}-\\d\\d-\\d\\dZ");
    private static final Pattern TIME = Pattern.compile("\\d\\d:\\d\\d:\\d\\d");

    private SqlDates() {}

    /** Extends a conversion of {@code java.util.Date}. */
    public static Converter.Step<Object> around(Converter.Step<Object> plain, boolean writing) {
        if (writing) {
            return value ->
                    value.getClass().getName().equals("java.sql.Time")
                            ? value.toString()
                            : plain.apply(value);
        }
        return tree -> {
            if (tree instanceof String text && DAY.matcher(text).matches()) {
                return valueOf("java.sql.Date", LocalDate.parse(text, DateTimeFormatter.ISO_DATE));
            }
            return tree instanceof String text && TIME.matcher(text).matches()
                    ? valueOf("java.sql.Time", LocalTime.parse(text))
                    : plain.apply(tree);
        };
    }

    /* By name, because the module java.sql may be absent. */
    private static Object valueOf(String type, Object value) throws ReflectiveOperationException {
        return Class.forName(type).getMethod("valueOf", value.getClass()).invoke(null, value);
    }
}
