package io.mpreg.engine.cache.spi;

import io.mpreg.api.MpregRequestException;
import java.util.Objects;

/**
 * A selection of entries to drop from a region.
 *
 * @param value the key, pattern, tag or input
 */
public record Invalidation(By by, String value) {

    /** The kind of selector. */
    public enum By {
        /** The entry of a key, and its dependents. */
        KEY,
        /** The entries whose keys match a pattern, and their dependents. */
        PATTERN,
        /** The entries with a tag, and their dependents. */
        TAG,
        /** The dependents of a key, but not the key's own entry. */
        DEPENDENCY
    }

    public Invalidation {
        Objects.requireNonNull(by, "by");
        Objects.requireNonNull(value, "value");
    }

    public static Invalidation key(String key) {
        return new Invalidation(By.KEY, key);
    }

    public static Invalidation pattern(String pattern) {
        return new Invalidation(By.PATTERN, pattern);
    }

    public static Invalidation tag(String tag) {
        return new Invalidation(By.TAG, tag);
    }

    public static Invalidation dependency(String key) {
        return new Invalidation(By.DEPENDENCY, key);
    }

    /**
     * Validates the value.
     *
     * @throws MpregRequestException if it is not valid
     */
    void check() {
        switch (by) {
            case KEY -> CacheNames.key(value);
            case PATTERN -> KeyPattern.of(value);
            case TAG -> CacheNames.tag(value);
            case DEPENDENCY -> CacheNames.key("dependency", value);
        }
    }
}
