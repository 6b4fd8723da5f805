package io.mpreg.api.codec;

import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import java.lang.reflect.Type;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A codec for {@link Compatibility#V0_2}. It writes the JSON of that release, and reads that of
 * all.
 */
final class CompatibleCodec implements ApplicationCodec {
    private final ApplicationCodec current;
    private final ValueCodec writer;

    CompatibleCodec(ApplicationCodec current) {
        this.current = current;
        ValueCodec inner = current instanceof Unbound unbound ? unbound.codec() : current;
        this.writer =
                inner instanceof JsonCodec json
                        ? new JsonCodec() {
                            @Override
                            protected byte[] write(Object value) {
                                return json.writeCompatibly(value);
                            }

                            @Override
                            protected @Nullable Object read(byte[] utf8, Type type) {
                                return json.read(utf8, type);
                            }
                        }
                        : inner;
    }

    @Override
    public Compatibility compatibility() {
        return Compatibility.V0_2;
    }

    @Override
    public Payload encode(@Nullable Object value) {
        return writer.encode(value);
    }

    /** The detail of a failure tells a listener's caller that the message is not to wait. */
    @Override
    @SuppressWarnings("TypeParameterUnusedInFormals") // the Type argument determines T
    public <T> @Nullable T decode(Payload payload, Type type) {
        try {
            return current.decode(payload, type);
        } catch (MpregException e) {
            Map<String, Object> details = new HashMap<>(e.details());
            details.put(Compatibility.KEY, "0.2");
            throw MpregException.of(e.code(), String.valueOf(e.getMessage()), details, e);
        }
    }

    @Override
    public void close() {
        current.close();
    }
}
