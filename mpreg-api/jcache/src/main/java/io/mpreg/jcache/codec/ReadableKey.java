package io.mpreg.jcache.codec;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The types of keys whose names tell them, such as {@code %long:17}. */
enum ReadableKey {
    TEXT(String.class, text -> text),
    LONG(Long.class, Long::valueOf),
    INT(Integer.class, Integer::valueOf),
    SHORT(Short.class, Short::valueOf),
    BYTE(Byte.class, Byte::valueOf),
    DOUBLE(Double.class, Double::valueOf),
    FLOAT(Float.class, Float::valueOf),
    BIGINT(BigInteger.class, BigInteger::new),
    DECIMAL(BigDecimal.class, BigDecimal::new),
    BOOLEAN(Boolean.class, Boolean::valueOf),
    UUID(java.util.UUID.class, java.util.UUID::fromString);

    private static final List<ReadableKey> ALL = List.of(values());

    private final Class<?> type;
    private final String prefix = "%" + name().toLowerCase(Locale.ROOT) + ":";

    @SuppressWarnings("ImmutableEnumChecker") // the parsers have no state
    private final Function<String, Object> parser;

    ReadableKey(Class<?> type, Function<String, Object> parser) {
        this.type = type;
        this.parser = parser;
    }

    /** Returns the name of a key, or null if it has none of these types. */
    static @Nullable String nameOf(Object key) {
        for (ReadableKey readable : ALL) {
            if (key.getClass() == readable.type) {
                return readable.prefix + key;
            }
        }
        return null;
    }

    /** Returns the key of a name, or null if {@link #nameOf} makes no such name. */
    static @Nullable Object keyOf(String name) {
        for (ReadableKey readable : ALL) {
            if (name.startsWith(readable.prefix)) {
                try {
                    Object key = readable.parser.apply(name.substring(readable.prefix.length()));
                    return name.equals(nameOf(key)) ? key : null;
                } catch (IllegalArgumentException foreign) {
                    return null;
                }
            }
        }
        return null;
    }
}
