package io.mpreg.api.codec.jsonb;

import io.mpreg.api.rpc.Ref;
import io.mpreg.wire.rpc.RefForm;
import jakarta.json.bind.serializer.JsonbSerializer;
import jakarta.json.bind.serializer.SerializationContext;
import jakarta.json.stream.JsonGenerator;
import org.jetbrains.annotations.ApiStatus;

/** Writes a {@link Ref} inside a bean in the form that the node recognizes. */
@ApiStatus.Internal
public final class RefSerializer implements JsonbSerializer<Ref> {

    @Override
    public void serialize(Ref ref, JsonGenerator generator, SerializationContext context) {
        generator.writeStartObject();
        RefForm.of(ref)
                .forEach(
                        (name, value) -> {
                            if (value instanceof Long number) {
                                generator.write(name, number.longValue());
                            } else {
                                generator.write(name, value.toString());
                            }
                        });
        generator.writeEnd();
    }
}
