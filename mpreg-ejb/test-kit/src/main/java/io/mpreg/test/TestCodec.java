package io.mpreg.test;

import io.mpreg.api.Payload;
import io.mpreg.api.cdi.node.Application;
import io.mpreg.api.cdi.payload.SuppliedCodec;
import io.mpreg.api.codec.ApplicationCodec;
import io.mpreg.api.codec.Codecs;
import java.lang.reflect.Type;
import org.jspecify.annotations.Nullable;

/** The codec of a test's own client, which follows the codec that the test's beans supply. */
final class TestCodec implements ApplicationCodec {
    private volatile ApplicationCodec codec = Codecs.standard(Application.contextLoader());

    synchronized void follow(BeanContainer beans) {
        SuppliedCodec supplied = beans.bean(SuppliedCodec.class);
        if (supplied.isPresent()) {
            codec = supplied.replacing(codec);
        }
    }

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
    public void close() {
        codec.close();
    }
}
