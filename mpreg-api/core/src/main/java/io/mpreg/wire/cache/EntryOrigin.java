package io.mpreg.wire.cache;

import io.mpreg.api.cache.PutOptions;
import io.mpreg.api.codec.mapping.GenericTypes;
import java.lang.reflect.Type;
import java.util.Collection;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The origin of a cache entry: the Java type that it was written as and, for a cached method, the
 * call that computed it. A reader states its own origin, and an entry that does not {@linkplain
 * #fits fit} is a miss.
 *
 * <p>An origin is {@code mpreg.origin:} and three digests: of the type's name, of its {@linkplain
 * TypeFingerprint shape}, and optionally of the call. It travels as a tag, which nodes of earlier
 * releases keep and pass on. It is a string so that it holds no class loader.
 */
public final class EntryOrigin {

    /** The origin of a value without an application's type, such as a map or one put by REST. */
    public static final String NONE = "";

    /** The number of characters of a {@link #call}. */
    public static final int CALL_LENGTH = TypeFingerprint.LENGTH;

    private static final String PREFIX = "mpreg.origin:";
    private static final int SHAPE_AT = PREFIX.length() + TypeFingerprint.LENGTH;
    private static final int CALL_AT = SHAPE_AT + TypeFingerprint.LENGTH;

    /** The origin of a reader that takes an entry of any shape. */
    public static final String ANY = typePart(Object.class);

    private static final ClassValue<String> OF_CLASS =
            new ClassValue<>() {
                @Override
                protected String computeValue(Class<?> type) {
                    return compute(type);
                }
            };

    private EntryOrigin() {}

    /** Returns the origin of values of a type. */
    public static String of(Type type) {
        return type instanceof Class<?> plain ? OF_CLASS.get(plain) : compute(type);
    }

    /** Returns the origin of a load: the one in its options, or else that of its type. */
    public static String of(PutOptions options, Class<?> type) {
        String given = in(options.tags());
        return given.isEmpty() ? OF_CLASS.get(type) : given;
    }

    private static String compute(Type type) {
        return TypeFingerprint.of(type).isEmpty() ? NONE : typePart(type);
    }

    private static String typePart(Type declared) {
        // Each container prints its generic types in its own way.
        Type type = GenericTypes.canonical(declared);
        return PREFIX
                + TypeFingerprint.digest(type.getTypeName())
                + TypeFingerprint.digest(TypeFingerprint.of(type));
    }

    /** Returns the origin of a method's results, given a text that identifies the method. */
    public static String ofMethod(String method, Type result) {
        return typePart(result) + TypeFingerprint.digest(method);
    }

    /** Returns a method's origin for calls that differ by a hash, although their keys are equal. */
    public static String distinguished(String origin, long hash) {
        long call = HexFormat.fromHexDigitsToLong(origin, CALL_AT, origin.length());
        return origin.substring(0, CALL_AT) + HexFormat.of().toHexDigits(call + hash);
    }

    /** Returns whether a text has the form of an origin. */
    public static boolean isOrigin(String text) {
        return (text.length() == CALL_AT || text.length() == CALL_AT + CALL_LENGTH)
                && text.startsWith(PREFIX);
    }

    /** Returns whether an origin is that of a cached method. */
    public static boolean hasCall(String origin) {
        return origin.length() > CALL_AT;
    }

    /** Returns the digest of the call; empty if the origin has none. */
    public static String call(String origin) {
        return hasCall(origin) ? origin.substring(CALL_AT) : "";
    }

    /** Returns whether two origins are those of different calls. */
    public static boolean areOtherCalls(String one, String other) {
        return hasCall(one)
                && hasCall(other)
                && !one.equals(other)
                && !one.regionMatches(CALL_AT, other, CALL_AT, CALL_LENGTH);
    }

    /**
     * Returns whether a reader may have an entry. A cached method gets no result but its own, and
     * no reader gets another shape of its own type. A type of another name is read on purpose.
     */
    public static boolean fits(String entry, String reader) {
        if (entry.isEmpty() || reader.isEmpty() || entry.equals(reader)) {
            return true;
        }
        if (hasCall(entry) && hasCall(reader)) {
            return false;
        }
        return !entry.regionMatches(0, reader, 0, SHAPE_AT)
                || entry.regionMatches(0, reader, 0, CALL_AT);
    }

    /** Returns the origin among some tags, or {@link #NONE}. */
    public static String in(Set<String> tags) {
        if (!tags.isEmpty()) {
            for (String tag : tags) {
                if (isOrigin(tag)) {
                    return tag;
                }
            }
        }
        return NONE;
    }

    /** Returns the tags with this origin and no other; {@link #NONE} removes it. */
    public static Set<String> with(Set<String> tags, String origin) {
        String present = in(tags);
        if (present.isEmpty() && origin.isEmpty()) {
            return tags;
        }
        if (tags.size() == (present.isEmpty() ? 0 : 1)) {
            return origin.isEmpty() ? Set.of() : Set.of(origin);
        }
        Set<String> all = new HashSet<>(tags);
        all.removeIf(EntryOrigin::isOrigin);
        if (!origin.isEmpty()) {
            all.add(origin);
        }
        return Set.copyOf(all);
    }

    /** Returns the options with an origin, if one is given. */
    public static PutOptions mark(PutOptions options, String origin) {
        return origin.isEmpty() || (options.tags().size() == 1 && options.tags().contains(origin))
                ? options
                : new PutOptions(
                        options.timeToLive(),
                        with(options.tags(), origin),
                        options.dependsOn(),
                        options.cost(),
                        options.ifAbsent(),
                        options.weight(),
                        options.quality());
    }

    /** Returns the options of a load with its origin. */
    public static PutOptions markLoad(PutOptions options, Class<?> type) {
        return mark(options, of(options, type));
    }

    /**
     * Returns the options of a put with the origin of its value. A conditional put gets none,
     * because the callers that it refuses must be able to read its value.
     */
    public static PutOptions markPut(PutOptions options, @Nullable Object value) {
        return value == null || options.ifAbsent() ? options : markLoad(options, value.getClass());
    }

    /** Works like {@link #markPut} for values of one class; mixed values get no origin. */
    public static PutOptions markPuts(PutOptions options, Collection<?> values) {
        Object sample = null;
        for (Object value : values) {
            if (sample == null) {
                sample = value;
            } else if (value != null && value.getClass() != sample.getClass()) {
                return options;
            }
        }
        return markPut(options, sample);
    }
}
