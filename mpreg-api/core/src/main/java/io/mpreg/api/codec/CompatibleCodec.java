package io.mpreg.api.codec;

import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.edition.Edition;
import io.mpreg.api.edition.EditionOption;
import java.lang.reflect.Type;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A codec that carries an edition. It writes the JSON of that edition, and reads that of all. */
final class CompatibleCodec implements ApplicationCodec {
    private final ApplicationCodec current;
    private final ValueCodec inner;
    private final ValueCodec writer;
    private final Edition edition;

    CompatibleCodec(ApplicationCodec current, Edition edition) {
        this.edition = edition;
        this.current = current;
        ValueCodec given = current instanceof Unbound unbound ? unbound.codec() : current;
        this.inner =
                PlainCodec.INSTANCE.equals(given) && edition.has(EditionOption.STRICT_CHECKS)
                        ? PlainCodec.STRICT
                        : given;
        this.writer =
                !edition.has(EditionOption.TYPED_PAYLOADS) && inner instanceof JsonCodec json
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
        return edition.release();
    }

    @Override
    public Edition edition() {
        return edition;
    }

    @Override
    public Payload encode(@Nullable Object value) {
        return writer.encode(value);
    }

    @Override
    public Optional<List<WrittenField>> fields(Class<?> type) {
        return inner.fields(type).map(all -> all.stream().map(this::inEdition).toList());
    }

    private WrittenField inEdition(WrittenField field) {
        return edition.has(EditionOption.TYPED_PAYLOADS) || field.converted()
                ? field
                : new WrittenField(field.accessor(), field.name(), false, this::encode);
    }

    /** The detail of a failure tells a listener's caller that the message is not to wait. */
    @Override
    @SuppressWarnings("TypeParameterUnusedInFormals") // the Type argument determines T
    public <T> @Nullable T decode(Payload payload, Type type) {
        try {
            return current.decode(payload, type);
        } catch (MpregException e) {
            if (edition.has(EditionOption.UNREADABLE_WAITS)) {
                throw e;
            }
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
