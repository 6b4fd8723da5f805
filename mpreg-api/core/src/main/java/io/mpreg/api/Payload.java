package io.mpreg.api;

import io.mpreg.wire.json.Utf8;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The body of a message in transit: bytes and their media type.
 *
 * <pre>{@code
 * mpreg.topics().publish("scans.new", new Payload("image/png", bytes));
 * }</pre>
 *
 * <p>A payload may also wrap an immutable value, which is passed by reference within one process
 * and encoded only on demand.
 *
 * <p><b>Ownership.</b> The bytes are not copied. Neither the creator nor a reader may modify the
 * array.
 *
 * <p><b>Threads.</b> Thread-safe.
 *
 * @since 0.1
 */
public final class Payload {

    /** The media type of JSON, the default encoding of values. */
    public static final String JSON = "application/json";

    /** The JSON value {@code null}. */
    public static final Payload NULL = json("null");

    /** Maximum size of one character in JSON. */
    private static final int MAX_BYTES_PER_CHAR = 6;

    private static final int SCALAR = 24;

    private final String contentType;
    private final byte @Nullable [] given;
    private final @Nullable Deferred deferred;

    /**
     * Creates a payload of bytes.
     *
     * @param contentType the media type, such as {@code application/json}
     * @param bytes the content
     */
    public Payload(String contentType, byte[] bytes) {
        this.contentType = Objects.requireNonNull(contentType, "contentType");
        this.given = Objects.requireNonNull(bytes, "bytes");
        this.deferred = null;
    }

    private Payload(Deferred deferred) {
        this.contentType = JSON;
        this.given = null;
        this.deferred = deferred;
    }

    /** Creates a payload of one JSON value in UTF-8. */
    public static Payload json(byte[] utf8) {
        return new Payload(JSON, utf8);
    }

    /** Creates a payload of one JSON value. */
    public static Payload json(String text) {
        return new Payload(JSON, Utf8.ofJson(text));
    }

    /**
     * Creates a JSON payload that is encoded on demand.
     *
     * @param value a {@code String}, {@code Boolean}, {@code Long}, {@code Integer}, {@code Short}
     *     or {@code Byte}
     * @param writer encodes the value as JSON in UTF-8; must not fail
     */
    public static Payload json(Object value, Function<Object, byte[]> writer) {
        if (!isPlain(value)) {
            throw new IllegalArgumentException(value.getClass() + " cannot travel by reference");
        }
        return new Payload(new Deferred(value, writer));
    }

    /** Returns whether {@link #json(Object, Function)} accepts the value. */
    public static boolean isPlain(Object value) {
        Class<?> type = value.getClass();
        return type == String.class
                || type == Long.class
                || type == Integer.class
                || type == Boolean.class
                || type == Short.class
                || type == Byte.class;
    }

    /** Returns the media type, such as {@code application/json}. */
    public String contentType() {
        return contentType;
    }

    /** Returns the content, without copying it. */
    public byte[] bytes() {
        return given != null ? given : Objects.requireNonNull(deferred).bytes();
    }

    /** Returns the wrapped value, if it was passed by reference. */
    public Optional<Object> value() {
        return Optional.ofNullable(deferred).map(source -> source.value);
    }

    /** Returns whether this payload wraps a value of exactly that class. */
    public boolean holds(Class<?> type) {
        return deferred != null && deferred.value.getClass() == type;
    }

    /** Returns whether the content is JSON. */
    public boolean isJson() {
        return contentType.equals(JSON);
    }

    /** Returns the size of the content in bytes. */
    public int size() {
        return bytes().length;
    }

    /** Returns an upper bound of {@link #size} without encoding the value. */
    public long sizeBound() {
        if (given != null) {
            return given.length;
        }
        Object value = Objects.requireNonNull(deferred).value;
        return value instanceof String text
                ? 2 + (long) MAX_BYTES_PER_CHAR * text.length()
                : SCALAR;
    }

    /** Estimates the content's memory use in bytes without encoding the value. */
    public int weight() {
        if (given != null) {
            return given.length;
        }
        Object value = Objects.requireNonNull(deferred).value;
        return value instanceof String text ? 2 * text.length() + SCALAR : SCALAR;
    }

    /** Returns the content read as UTF-8. */
    public String text() {
        return new String(bytes(), StandardCharsets.UTF_8);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Payload that
                && contentType.equals(that.contentType)
                && Arrays.equals(bytes(), that.bytes());
    }

    @Override
    public int hashCode() {
        return 31 * contentType.hashCode() + Arrays.hashCode(bytes());
    }

    @Override
    public String toString() {
        return "Payload[" + contentType + ", " + size() + " bytes]";
    }

    /** A value and its lazily encoded bytes. */
    private static final class Deferred {

        private final Object value;
        private final Function<Object, byte[]> writer;
        private volatile byte @Nullable [] bytes;

        Deferred(Object value, Function<Object, byte[]> writer) {
            this.value = value;
            this.writer = writer;
        }

        byte[] bytes() {
            byte[] made = bytes;
            if (made == null) {
                made = writer.apply(value);
                bytes = made;
            }
            return made;
        }
    }
}
