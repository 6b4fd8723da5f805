package io.mpreg.jcache.entry;

import io.mpreg.api.Payload;
import io.mpreg.api.Value;
import io.mpreg.api.cache.ChangeResult;
import io.mpreg.jcache.codec.EntryCodec;
import io.mpreg.jcache.codec.StoredKey;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One attempt to change an entry: the state that it has looked at, and the state that it wants. A
 * draft that has looked takes effect only if the entry is still the same.
 *
 * <p><b>Threads.</b> For one thread.
 *
 * @param <K> the keys
 * @param <V> the values
 */
public final class Draft<K, V> {
    enum Action {
        NONE,
        ACCESS,
        PUT,
        LOAD,
        REMOVE
    }

    final K key;
    final StoredKey stored;
    Action action = Action.NONE;
    @Nullable V value;

    /** The payload that was written; null if none was, as for an entry that expires at once. */
    @Nullable Payload written;

    boolean expired;

    /** Whether it goes to the node's copy only; see {@link EarlyChanges}. */
    boolean early;

    /** The outcome of an attempt that a batch has made for it, until that is taken. */
    @Nullable Supplier<ChangeResult> attempted;

    private final EntryCodec<K, V> codec;
    private Supplier<Optional<Value>> source;
    private boolean looked;
    private @Nullable Payload payload;
    private boolean decoded;
    private @Nullable V found;
    private @Nullable Payload encoded;

    Draft(K key, StoredKey stored, EntryCodec<K, V> codec, Supplier<Optional<Value>> source) {
        this.key = key;
        this.stored = stored;
        this.codec = codec;
        this.source = source;
    }

    /**
     * Returns the value before the change, or null. Once the change is made, this is the value that
     * it has replaced.
     */
    public @Nullable V found() {
        if (!decoded) {
            found = codec.decode(stored, payload());
            decoded = true;
        }
        return found;
    }

    /** Works like {@link #found} for a decision, which fails if the filter refuses the value. */
    public @Nullable V current() {
        found = codec.decode(stored, payload(), true);
        decoded = true;
        return found;
    }

    /** Returns whether the entry has this value. If it has another, that counts as an access. */
    public boolean has(V expected) {
        V present = current();
        boolean same = Objects.deepEquals(present, expected);
        if (present != null && !same) {
            action = Action.ACCESS;
        }
        return same;
    }

    /** Asks for a new value. */
    public void put(V next) {
        value = next;
        action = Action.PUT;
    }

    /** Asks for the removal. */
    public void remove() {
        value = null;
        action = Action.REMOVE;
    }

    /** Returns whether a new value or the removal was asked for. */
    public boolean changes() {
        return action == Action.PUT || action == Action.REMOVE;
    }

    void loaded(V next) {
        value = next;
        action = Action.LOAD;
    }

    boolean hasLooked() {
        return looked;
    }

    @Nullable Payload payload() {
        if (!looked) {
            payload = source.get().map(Value::payload).orElse(null);
            looked = true;
        }
        return payload;
    }

    /** Returns the payload of the new value. */
    Payload encoded() {
        if (encoded == null) {
            encoded = codec.encode(stored, Objects.requireNonNull(value));
        }
        return encoded;
    }

    /** Takes another state as the one before the change, and keeps what was asked for. */
    void rebase(Optional<Value> actual) {
        source = () -> actual;
        looked = false;
        decoded = false;
    }
}
