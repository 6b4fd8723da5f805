package io.mpreg.api.cdi.entity;

import java.lang.reflect.Field;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The field of one entity that has {@code @GeneratedValue}. */
public final class GeneratedId {
    /** The text of a placeholder for a UUID, up to its last 12 digits. */
    static final String UUID_START = "00000000-0000-4000-8000-";

    private final Object entity;
    private final Field field;

    GeneratedId(Object entity, Field field) {
        this.entity = entity;
        this.field = field;
    }

    /** Returns whether it has a value. The providers of JPA take 0 for none. */
    boolean isAssigned() {
        Object value = value();
        return value != null && !(value instanceof Number number && number.doubleValue() == 0);
    }

    @Nullable Object value() {
        return EntitySearch.read(field, entity);
    }

    void set(@Nullable Object value) {
        try {
            field.set(entity, value);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(field + " was accessible before", e);
        }
    }

    /** Returns a number as a value of its type; null if that type cannot hold it. */
    @Nullable Object placeholder(int number) {
        Class<?> type = field.getType();
        if (type == long.class || type == Long.class) {
            return Long.valueOf(number);
        } else if (type == int.class || type == Integer.class) {
            return number;
        } else if (type == BigInteger.class) {
            return BigInteger.valueOf(number);
        } else if (type == BigDecimal.class) {
            return BigDecimal.valueOf(number);
        } else if (type == UUID.class) {
            return UUID.fromString(UUID_START + "%012d".formatted(number));
        }
        return type == String.class ? String.valueOf(number) : null;
    }

    @Override
    public String toString() {
        return entity.getClass().getName() + "." + field.getName();
    }
}
