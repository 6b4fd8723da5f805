package io.mpreg.engine.cache.operation;

import io.mpreg.api.codec.ValueCodec;
import io.mpreg.engine.cache.store.RegionEntry;
import java.lang.ref.SoftReference;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * A client's recently decoded values, kept to avoid decoding them again. Only immutable values are
 * kept: strings, boxed primitives, numbers, times, enums, and records of these.
 *
 * <p>The memory budget does not cover them, so they are held by a soft reference.
 *
 * <p>They belong to the client rather than the entry, so that the node holds no object of an
 * undeployed application.
 *
 * <p><b>Threads.</b> Thread-safe: slots are immutable and may be lost.
 */
final class DecodedValues {

    private static final int SLOTS = 1024;

    private static final Set<Class<?>> VALUES =
            Set.of(
                    String.class,
                    Boolean.class,
                    Character.class,
                    Byte.class,
                    Short.class,
                    Integer.class,
                    Long.class,
                    Float.class,
                    Double.class,
                    BigDecimal.class,
                    BigInteger.class,
                    UUID.class,
                    Instant.class,
                    Duration.class,
                    LocalDate.class,
                    LocalDateTime.class);

    private record Slot(RegionEntry entry, Class<?> type, Optional<?> value) {}

    private final ValueCodec codec;
    private final Map<Class<?>, Boolean> immutableTypes = new ConcurrentHashMap<>();
    private volatile SoftReference<@Nullable Slot[]> slots = new SoftReference<>(null);

    DecodedValues(ValueCodec codec) {
        this.codec = codec;
    }

    /** Returns the decoded value of an entry, or empty for JSON null. */
    <T> Optional<T> of(RegionEntry entry, Class<T> type) {
        @Nullable Slot[] table = slots.get();
        int at = System.identityHashCode(entry) & SLOTS - 1;
        if (table != null) {
            Slot slot = table[at];
            if (slot != null && slot.entry() == entry && slot.type() == type) {
                @SuppressWarnings("unchecked") // it was decoded as that type
                Optional<T> known = (Optional<T>) slot.value();
                return known;
            }
        }
        Optional<T> value = Optional.ofNullable(codec.decode(entry.value(), type));
        if (isImmutable(type)) {
            if (table == null) {
                table = new Slot[SLOTS];
                slots = new SoftReference<>(table);
            }
            table[at] = new Slot(entry, type, value);
        }
        return value;
    }

    private boolean isImmutable(Class<?> type) {
        Boolean known = immutableTypes.get(type);
        if (known == null) {
            known = isDeeplyImmutable(type, 4);
            immutableTypes.put(type, known);
        }
        return known;
    }

    private static boolean isDeeplyImmutable(Type type, int depth) {
        if (!(type instanceof Class<?> plain)) {
            return false;
        }
        if (plain.isPrimitive() || plain.isEnum() || VALUES.contains(plain)) {
            return true;
        }
        return plain.isRecord()
                && depth > 0
                && Arrays.stream(plain.getRecordComponents())
                        .allMatch(part -> isDeeplyImmutable(part.getGenericType(), depth - 1));
    }
}
