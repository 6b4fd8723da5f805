package io.mpreg.engine.session;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.codec.ValueCodec;
import io.mpreg.engine.session.core.WireValues;
import java.lang.reflect.Type;
import org.jspecify.annotations.Nullable;

/**
 * The codec of sessions. It passes payloads through unchanged and encodes JSON trees.
 *
 * <p><b>Threads.</b> Stateless.
 */
public final class PayloadCodec implements ValueCodec {

    @Override
    public Payload encode(@Nullable Object value) {
        return WireValues.payload(value);
    }

    @Override
    // ValueCodec fixes the signature; T is Payload, as checked below.
    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
    public <T> @Nullable T decode(Payload payload, Type type) {
        if (type == Payload.class) {
            return (T) payload;
        }
        throw MpregException.of(
                ErrorCode.CONVERSION, "a session reads payloads only, not " + type.getTypeName());
    }
}
