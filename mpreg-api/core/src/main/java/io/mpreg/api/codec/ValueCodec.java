package io.mpreg.api.codec;

import io.mpreg.api.Payload;
import io.mpreg.api.edition.Edition;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Turns values into payloads and back.
 *
 * <p>A value that is a {@link Payload} passes through untouched in both directions.
 *
 * <p><b>Threads.</b> Thread-safe.
 *
 * <p><b>Failure.</b> A value that cannot be converted fails with {@link
 * io.mpreg.api.ErrorCode#CONVERSION}, naming the type.
 *
 * @since 0.1
 */
public interface ValueCodec {

    /** Encodes a value; null becomes JSON null. */
    Payload encode(@Nullable Object value);

    /** Decodes a payload; JSON null becomes null. */
    @SuppressWarnings("TypeParameterUnusedInFormals") // the Type argument determines T
    <T> @Nullable T decode(Payload payload, Type type);

    /**
     * Returns the release whose behaviour the clients with this codec get.
     *
     * @since 0.4
     */
    default Compatibility compatibility() {
        return Compatibility.CURRENT;
    }

    /**
     * Returns the options of the clients with this codec. A codec that wraps another passes them
     * on.
     *
     * @since 0.5
     */
    default Edition edition() {
        return Edition.of(compatibility());
    }

    /**
     * Returns the fields that it writes for every value of a class, unless they are null. Workflows
     * find the parts of a result by them. A codec that wraps another passes them on.
     *
     * @return empty if it cannot tell
     * @since 0.5
     */
    default Optional<List<WrittenField>> fields(Class<?> type) {
        return Optional.empty();
    }
}
