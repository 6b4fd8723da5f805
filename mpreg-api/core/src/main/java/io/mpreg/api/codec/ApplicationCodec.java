package io.mpreg.api.codec;

import io.mpreg.api.Payload;
import io.mpreg.api.edition.Edition;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A codec that belongs to one application and ends with it.
 *
 * <p><b>Threads.</b> Thread-safe.
 *
 * @since 0.1
 */
public interface ApplicationCodec extends ValueCodec, AutoCloseable {

    /** Releases the codec's resources. Do not use the codec afterwards. */
    @Override
    void close();

    /**
     * An application codec without resources to release.
     *
     * @param codec the delegate
     */
    record Unbound(ValueCodec codec) implements ApplicationCodec {

        @Override
        public Payload encode(@Nullable Object value) {
            return codec.encode(value);
        }

        @Override
        @SuppressWarnings("TypeParameterUnusedInFormals") // the Type argument determines T
        public <T> @Nullable T decode(Payload payload, Type type) {
            return codec.decode(payload, type);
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
        public Optional<List<WrittenField>> fields(Class<?> type) {
            return codec.fields(type);
        }

        @Override
        public void close() {
            // Nothing to release.
        }
    }
}
