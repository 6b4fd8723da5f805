package io.mpreg.engine.cache.operation;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.mpreg.api.Payload;
import io.mpreg.api.Value;
import io.mpreg.api.codec.Compatibility;
import io.mpreg.api.codec.ValueCodec;
import io.mpreg.api.edition.Edition;
import java.lang.ref.SoftReference;
import java.lang.reflect.Type;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A client's codec for the values of one region, which decodes a stored value once. Later readers
 * share its immutable parts and get their own copy of the rest; see {@link ValueCopier}. Other
 * values are decoded each time.
 *
 * <p>The memory budget does not cover the kept values, so they are bounded, and held by a soft
 * reference.
 *
 * <p>They belong to the client rather than the entry, so that the node holds no object of an
 * undeployed application.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class DecodedValues implements ValueCodec {

    /** The limit of the encoded size of the kept values; the least used ones give way. */
    private static final long MAX_BYTES = 4 << 20;

    private static final int ENTRY_BYTES = 64;

    private record Decoded(Type type, Optional<ValueCopier.Copies> copies) {}

    private final ValueCodec codec;
    private final ValueCopier copier = new ValueCopier();

    /** The keys are compared by identity, and each write stores another payload. */
    private volatile SoftReference<Cache<Payload, Decoded>> kept = new SoftReference<>(null);

    DecodedValues(ValueCodec codec) {
        this.codec = codec;
    }

    @Override
    public Payload encode(@Nullable Object value) {
        return codec.encode(value);
    }

    @Override
    public Compatibility compatibility() {
        return codec.compatibility();
    }

    @Override
    public Edition edition() {
        return codec.edition();
    }

    @Override
    @SuppressWarnings({
        "unchecked",
        "TypeParameterUnusedInFormals"
    }) // the Type argument determines T
    public <T> @Nullable T decode(Payload payload, Type type) {
        if (type == Value.class) {
            return (T) new Value(payload, this);
        }
        if (type == Payload.class || (type instanceof Class<?> plain && payload.holds(plain))) {
            return codec.decode(payload, type);
        }
        Cache<Payload, Decoded> all = kept();
        Decoded known = all.getIfPresent(payload);
        if (known == null || !known.type.equals(type)) {
            T value = codec.decode(payload, type);
            if (payload.weight() < MAX_BYTES / 4) {
                all.put(payload, new Decoded(type, copier.of(value)));
            }
            return value;
        }
        if (known.copies.isPresent()) {
            try {
                return (T) known.copies.get().next();
            } catch (RuntimeException refusedNow) {
                // A constructor may check against the clock. The codec reports that with its cause.
                all.invalidate(payload);
            }
        }
        return codec.decode(payload, type);
    }

    private Cache<Payload, Decoded> kept() {
        Cache<Payload, Decoded> all = kept.get();
        if (all == null) {
            all =
                    Caffeine.newBuilder()
                            .weakKeys()
                            .maximumWeight(MAX_BYTES)
                            .weigher(
                                    (Payload payload, Decoded any) ->
                                            payload.weight() + ENTRY_BYTES)
                            .executor(Runnable::run)
                            .build();
            kept = new SoftReference<>(all);
        }
        return all;
    }
}
