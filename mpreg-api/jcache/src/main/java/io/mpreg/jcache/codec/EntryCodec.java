package io.mpreg.jcache.codec;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.codec.Codecs;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The payloads of one cache. A string under a readable key is JSON, which every client can read and
 * which passes by reference within the node's JVM. Any other payload is a tag and the value's
 * bytes; before them comes the serialized key, if its name does not tell it.
 *
 * <p>A payload that is no value of this cache reads as null, and its reason is reported.
 *
 * <p><b>Threads.</b> Thread-safe.
 *
 * @param <K> the keys
 * @param <V> the values
 */
public final class EntryCodec<K, V> {
    /** The media type of the payloads that are not JSON. */
    public static final String CONTENT_TYPE = "application/x-mpreg-jcache";

    private static final byte KEY = 'K';
    private static final int KEY_START = 1 + Integer.BYTES;

    private final ObjectStreams streams;
    private final KeyNames names;
    private final Class<K> keyType;
    private final Class<V> valueType;
    private final Consumer<String> unreadable;

    /**
     * Creates a codec.
     *
     * @param unreadable receives the reason for each payload that reads as null
     */
    public EntryCodec(
            Conversion conversion,
            Class<K> keyType,
            Class<V> valueType,
            Consumer<String> unreadable) {
        this.streams = conversion.streams;
        this.names = conversion.names;
        this.keyType = boxed(keyType);
        this.valueType = boxed(valueType);
        this.unreadable = unreadable;
    }

    @SuppressWarnings("unchecked") // int.class is a Class<Integer>
    private static <T> Class<T> boxed(Class<T> type) {
        return (Class<T>) java.lang.invoke.MethodType.methodType(type).wrap().returnType();
    }

    /** Checks a key of the application, and names it. */
    public StoredKey key(Object key) {
        return names.of(checked("key", key, keyType));
    }

    /** Checks that a value is present and has the cache's type. */
    public V checked(V value) {
        return checked("value", value, valueType);
    }

    private static <T> T checked(String role, Object object, Class<T> type) {
        if (!type.isInstance(Objects.requireNonNull(object, role))) {
            throw new ClassCastException(
                    "the "
                            + role
                            + " is a "
                            + object.getClass().getTypeName()
                            + ", but the cache is configured for "
                            + type.getTypeName());
        }
        return type.cast(object);
    }

    /** Returns the payload of an entry. */
    public Payload encode(StoredKey key, V value) {
        byte[] serialized = key.serialized();
        if (serialized == null) {
            return value instanceof String
                    ? Codecs.plain().encode(value)
                    : new Payload(CONTENT_TYPE, TaggedValues.write(value, 0, streams));
        }
        byte[] bytes = TaggedValues.write(value, KEY_START + serialized.length, streams);
        ByteBuffer.wrap(bytes).put(KEY).putInt(serialized.length).put(serialized);
        return new Payload(CONTENT_TYPE, bytes);
    }

    /** Returns a new copy of the value in a key's payload, or null. */
    public @Nullable V decode(StoredKey key, @Nullable Payload payload) {
        return decode(key, payload, false);
    }

    /**
     * Returns a new copy of the value in a key's payload, or null.
     *
     * @param decides whether a change depends on the value. It then fails for one that the filter
     *     refuses, which is not absent for the nodes that can read it
     */
    public @Nullable V decode(StoredKey key, @Nullable Payload payload, boolean decides) {
        if (payload == null) {
            return null;
        }
        try {
            return typed(
                    key.serialized() == null ? plain(payload) : keyed(key, payload), valueType);
        } catch (UnreadableException e) {
            if (decides && e.refused) {
                throw MpregException.of(
                        ErrorCode.CONVERSION,
                        "the operation depends on an entry that cannot be read: " + e.getMessage());
            }
            unreadable.accept(String.valueOf(e.getMessage()));
            return null;
        }
    }

    /** Returns a new copy of the key of a region's entry, or null. */
    public @Nullable K keyOf(String name, Payload payload) {
        try {
            Object key = name.startsWith("%") ? ReadableKey.keyOf(name) : name;
            K typed = typed(key != null ? key : carriedKey(bytes(payload)), keyType);
            if (!names.of(typed).name().equals(name)) {
                throw new UnreadableException("it is not stored under the name of its key");
            }
            return typed;
        } catch (UnreadableException | MpregException e) {
            unreadable.accept(String.valueOf(e.getMessage()));
            return null;
        }
    }

    private Object plain(Payload payload) throws UnreadableException {
        if (payload.value().orElse(null) instanceof String shared) {
            return shared;
        }
        return payload.isJson() ? text(payload) : TaggedValues.read(bytes(payload), 0, streams);
    }

    private Object keyed(StoredKey key, Payload payload) throws UnreadableException {
        byte[] bytes = bytes(payload);
        byte[] asked = Objects.requireNonNull(key.serialized());
        int end = keyEnd(bytes);
        if (!Arrays.equals(bytes, KEY_START, end, asked, 0, asked.length)
                && !Objects.deepEquals(key.key(), carriedKey(bytes))) {
            throw new UnreadableException("it belongs to a key that is not equal");
        }
        return TaggedValues.read(bytes, end, streams);
    }

    private Object carriedKey(byte[] bytes) throws UnreadableException {
        return streams.read(bytes, KEY_START, keyEnd(bytes) - KEY_START);
    }

    private static int keyEnd(byte[] bytes) throws UnreadableException {
        int length =
                bytes.length > KEY_START && bytes[0] == KEY ? ByteBuffer.wrap(bytes).getInt(1) : -1;
        if (length < 0 || length > bytes.length - KEY_START) {
            throw new UnreadableException("it does not carry its key");
        }
        return KEY_START + length;
    }

    private static byte[] bytes(Payload payload) throws UnreadableException {
        if (!payload.contentType().equals(CONTENT_TYPE)) {
            throw foreign(payload);
        }
        return payload.bytes();
    }

    private static String text(Payload payload) throws UnreadableException {
        byte[] json = payload.bytes();
        if (json.length >= 2 && json[0] == '"' && json[json.length - 1] == '"') {
            String text = new String(json, 1, json.length - 2, StandardCharsets.UTF_8);
            if (text.indexOf('\\') < 0) {
                return text;
            }
            try {
                return Objects.requireNonNull(Codecs.plain().<String>decode(payload, String.class));
            } catch (MpregException malformed) {
                throw foreign(payload);
            }
        }
        throw foreign(payload);
    }

    private static UnreadableException foreign(Payload payload) {
        return new UnreadableException(
                "another client has written it as "
                        + payload.contentType()
                        + "; give that client a region of its own");
    }

    private static <T> T typed(Object object, Class<T> type) throws UnreadableException {
        if (!type.isInstance(object)) {
            throw new UnreadableException(
                    "it has a "
                            + object.getClass().getTypeName()
                            + " in place of a "
                            + type.getTypeName());
        }
        return type.cast(object);
    }
}
