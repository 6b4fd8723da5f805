package io.mpreg.jcache.codec;

import org.jspecify.annotations.Nullable;

/** A key in the form in which a region knows it. Equal keys have the same name on every JVM. */
public final class StoredKey {
    private final String name;
    private final Object key;
    private final byte @Nullable [] serialized;

    StoredKey(String name, Object key, byte @Nullable [] serialized) {
        this.name = name;
        this.key = key;
        this.serialized = serialized;
    }

    /** Returns the key of the region's entry. */
    public String name() {
        return name;
    }

    /** Returns the key, or a copy of it that the application must not get. */
    Object key() {
        return key;
    }

    /** Returns the bytes that the entry carries if the name does not tell the key. */
    byte @Nullable [] serialized() {
        return serialized;
    }
}
