package io.mpreg.api.codec.jsonb;

import io.mpreg.api.codec.mapping.Converter;
import jakarta.json.bind.JsonbConfig;
import jakarta.json.bind.serializer.DeserializationContext;
import jakarta.json.bind.serializer.JsonbDeserializer;
import jakarta.json.bind.serializer.JsonbSerializer;
import jakarta.json.bind.serializer.SerializationContext;
import jakarta.json.stream.JsonGenerator;
import jakarta.json.stream.JsonParser;
import java.lang.reflect.Type;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Runs the serializer or deserializer of one member, which needs a context of the provider.
 * Registering it for the member's type would also apply it to the nested values of that type.
 *
 * @param delegate the application's serializer or deserializer
 * @param type the type of the member
 */
record MemberSerializer(Object delegate, Type type)
        implements JsonbSerializer<MemberSerializer.Slot>,
                JsonbDeserializer<MemberSerializer.Slot> {

    /** The member's value. */
    static final class Slot {
        final @Nullable Object value;

        Slot(@Nullable Object value) {
            this.value = value;
        }
    }

    /** Returns the conversion by a {@code Jsonb} in which the member's serializer is registered. */
    static Converter converter(Converter ofSlots, boolean writing) {
        return new Converter(
                null,
                value ->
                        writing
                                ? ofSlots.step().apply(new Slot(value))
                                : ((Slot) Objects.requireNonNull(ofSlots.step().apply(value)))
                                        .value);
    }

    void register(JsonbConfig config) {
        config.withSerializers(this).withDeserializers(this);
    }

    @Override
    @SuppressWarnings("unchecked") // the serializer is declared for the member
    public void serialize(Slot slot, JsonGenerator generator, SerializationContext context) {
        ((JsonbSerializer<Object>) delegate).serialize(slot.value, generator, context);
    }

    @Override
    public Slot deserialize(JsonParser parser, DeserializationContext context, Type ignored) {
        return new Slot(((JsonbDeserializer<?>) delegate).deserialize(parser, context, type));
    }
}
