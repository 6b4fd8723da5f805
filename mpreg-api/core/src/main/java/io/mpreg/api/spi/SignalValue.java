package io.mpreg.api.spi;

import io.mpreg.api.Payload;
import io.mpreg.api.codec.ValueCodec;
import io.mpreg.api.codec.WrittenField;
import io.mpreg.api.edition.EditionOption;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.json.RawJson;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The payload of a signal. A node tells a later version of a type from another type by the names of
 * the fields, so it needs those that the codec leaves out as null.
 */
record SignalValue(Record value) {

    Payload encode(ValueCodec codec) {
        Payload written = codec.encode(value);
        if (!codec.edition().has(EditionOption.SIGNAL_NULLS) || !written.isJson()) {
            return written;
        }
        List<WrittenField> declared = codec.fields(value.getClass()).orElse(List.of());
        if (declared.isEmpty() || !(Json.parse(written.bytes()) instanceof Map)) {
            return written;
        }
        Map<String, @Nullable Object> fields =
                new LinkedHashMap<>(Json.fields(new RawJson(written.bytes())));
        declared.forEach(field -> fields.putIfAbsent(field.name(), null));
        return Payload.json(Json.write(fields));
    }
}
