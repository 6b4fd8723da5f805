package io.mpreg.test;

import io.mpreg.api.Payload;
import io.mpreg.api.cdi.node.Application;
import io.mpreg.api.cdi.payload.SuppliedCodec;
import io.mpreg.api.codec.ApplicationCodec;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.codec.Compatibility;
import io.mpreg.api.codec.WrittenField;
import io.mpreg.api.edition.Edition;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The codec of a test's own client, which follows the codec that the test's beans supply. */
final class TestCodec implements ApplicationCodec {
    private volatile ApplicationCodec codec;

    TestCodec(Edition edition) {
        codec = Codecs.inEdition(Codecs.standard(Application.contextLoader()), edition);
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

    synchronized void follow(BeanContainer beans) {
        SuppliedCodec supplied = beans.bean(SuppliedCodec.class);
        if (supplied.isPresent()) {
            codec = Codecs.inEdition(supplied.replacing(codec), edition());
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
