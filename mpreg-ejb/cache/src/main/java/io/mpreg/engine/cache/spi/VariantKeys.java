package io.mpreg.engine.cache.spi;

import io.mpreg.api.cache.PutOptions;
import io.mpreg.wire.cache.EntryOrigin;
import java.util.stream.Stream;

/**
 * The keys of variants. A variant is the result of a cached method whose key, the base key, holds
 * the result of another call. It depends on the base key and matches the same patterns, so that
 * every invalidation of that key drops it.
 */
public final class VariantKeys {

    /** No escaped argument contains it. */
    private static final String MARK = "%call-";

    private static final int SUFFIX = MARK.length() + EntryOrigin.CALL_LENGTH;

    private VariantKeys() {}

    /** Returns the key of a call's variant. At a key that is too long, calls replace each other. */
    public static String of(String base, String origin) {
        return base.length() + SUFFIX > CacheNames.MAX_KEY
                ? base
                : base + MARK + EntryOrigin.call(origin);
    }

    public static boolean isVariant(String key) {
        return key.length() > SUFFIX && key.startsWith(MARK, key.length() - SUFFIX);
    }

    /** Returns the base key of a variant, and any other key as it is. */
    public static String base(String key) {
        return isVariant(key) ? key.substring(0, key.length() - SUFFIX) : key;
    }

    /** Returns the options of a load, for a variant with its dependency on the base key. */
    public static PutOptions options(String key, PutOptions options) {
        return isVariant(key)
                ? options.dependsOn(
                        Stream.concat(options.dependsOn().stream(), Stream.of(base(key)))
                                .distinct()
                                .toArray(String[]::new))
                : options;
    }
}
