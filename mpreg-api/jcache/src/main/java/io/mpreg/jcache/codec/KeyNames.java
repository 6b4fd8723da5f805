package io.mpreg.jcache.codec;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The names of keys in a region. A string is its own name, a number has its type in front, and any
 * other key is named by the digest of its {@link KeyForm}. Only plain strings lack a leading
 * percent sign.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class KeyNames {
    private static final int MAX_NAME = 512;
    private static final int MAX_TYPE_NAME = 64;
    private static final int SLOTS = 1 << 14;
    private static final int MAX_REMEMBERED_BYTES = 1024;

    private final ObjectStreams streams;
    private final Map<Class<?>, Optional<ObjectShape>> shapes = new ConcurrentHashMap<>();

    /** Recent keys by hash code; a newer one takes the slot. Their fields are final. */
    private final @Nullable StoredKey[] recent = new StoredKey[SLOTS];

    KeyNames(ObjectStreams streams) {
        this.streams = streams;
    }

    StoredKey of(Object key) {
        if (key instanceof String text && fits(text) && text.charAt(0) != '%') {
            return new StoredKey(text, text, null);
        }
        int hash = key.hashCode();
        int slot = (hash ^ (hash >>> 14) ^ (hash >>> 28)) & (SLOTS - 1);
        StoredKey known = recent[slot];
        if (known != null && known.key().getClass() == key.getClass() && known.key().equals(key)) {
            return known;
        }
        StoredKey made = named(key);
        byte[] bytes = made.serialized();
        if (bytes == null || bytes.length <= MAX_REMEMBERED_BYTES) {
            recent[slot] = made;
        }
        return made;
    }

    private StoredKey named(Object key) {
        String readable = ReadableKey.nameOf(key);
        if (readable != null && fits(readable)) {
            return new StoredKey(readable, key, null);
        }
        byte[] bytes = streams.write(key);
        Object copy = copyOf(key, bytes);
        KeyForm form = KeyForm.of(copy, streams, shapes);
        String type = form.kind();
        return new StoredKey(
                "%"
                        + type.substring(0, Math.min(type.length(), MAX_TYPE_NAME))
                        + "="
                        + Digests.of(form.text()),
                copy,
                bytes);
    }

    private Object copyOf(Object key, byte[] bytes) {
        Object copy;
        try {
            copy = streams.read(bytes, 0, bytes.length);
        } catch (UnreadableException e) {
            throw unusable(key, "cannot be read back: " + e.getMessage());
        }
        if (!Objects.deepEquals(key, copy)) {
            throw unusable(
                    key,
                    "does not equal its serialized copy, so its entry could never be found; give"
                            + " the class and its parts equals and hashCode");
        }
        return copy;
    }

    private static MpregException unusable(Object key, String reason) {
        return MpregException.of(
                ErrorCode.CONVERSION, "a key of " + key.getClass().getTypeName() + " " + reason);
    }

    private static boolean fits(String name) {
        return !name.isEmpty() && name.length() <= MAX_NAME && isUnicode(name);
    }

    /** Returns whether UTF-8 can hold a text, which it cannot if a surrogate stands alone. */
    static boolean isUnicode(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (Character.isSurrogate(text.charAt(i))) {
                return StandardCharsets.UTF_8.newEncoder().canEncode(text);
            }
        }
        return true;
    }
}
