package io.mpreg.wire.json;

import org.jspecify.annotations.Nullable;

/**
 * The shape that a JSON value must have, part by part. Parts without a shape may be anything.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public interface JsonShape {

    /** Returns the shape of a field, if the value is an object; null for any. */
    default @Nullable JsonShape field(String name) {
        return null;
    }

    /** Returns the shape of the items, if the value is an array; null for any. */
    default @Nullable JsonShape item() {
        return null;
    }

    /**
     * Returns whether the value is no list. A provider reads an array as one of its items then, so
     * only an array of one item fits, which has this shape.
     */
    default boolean isSingle() {
        return false;
    }

    /**
     * Checks a scalar.
     *
     * @param value a {@code String}, {@code Boolean}, {@code Long}, {@code BigDecimal} or null
     * @return the text of a number that replaces it, or null to keep the value
     * @throws JsonException if it does not fit
     */
    default @Nullable String scalar(@Nullable Object value) {
        return null;
    }
}
