package io.mpreg.client.queue;

import io.mpreg.api.Payload;
import io.mpreg.api.codec.ValueCodec;
import io.mpreg.api.queue.DeliveryListener;
import java.lang.reflect.Type;
import org.jspecify.annotations.Nullable;

/**
 * A consumer's listener and its payload type.
 *
 * @param codec converts in the listener's class loader
 */
record QueueListener<T>(ValueCodec codec, Type type, DeliveryListener<T> listener) {

    @Nullable T body(Payload payload) {
        return codec.decode(payload, type);
    }
}
