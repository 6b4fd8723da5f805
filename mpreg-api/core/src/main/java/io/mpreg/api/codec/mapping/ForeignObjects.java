package io.mpreg.api.codec.mapping;

import io.mpreg.wire.json.Json;
import io.mpreg.wire.text.LogText;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The warning for a JSON object that shares no field with the type that it is read as. Unknown
 * fields are ignored and absent ones are empty, so such a payload of another type would pass
 * unnoticed.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class ForeignObjects {

    /** The longest start of a payload that is remembered. */
    private static final int MAX_START = 128;

    /** The start of every payload, for a type that needs no further check. */
    private static final byte[] ANY = {};

    private final MappingRules rules;

    /** For each type the start, up to its first colon, of the last payload that fitted. */
    private final ClassValue<AtomicReference<byte @Nullable []>> fitting =
            new ClassValue<>() {
                @Override
                protected AtomicReference<byte @Nullable []> computeValue(Class<?> type) {
                    return new AtomicReference<>();
                }
            };

    public ForeignObjects(MappingRules rules) {
        this.rules = rules;
    }

    /** Checks a payload that has been read as a type, and warns once for that type. */
    public void check(byte[] utf8, Type type) {
        Class<?> raw = GenericTypes.raw(type);
        AtomicReference<byte @Nullable []> known = fitting.get(raw);
        byte[] start = known.get();
        if (start != null
                && Arrays.equals(
                        start, 0, start.length, utf8, 0, Math.min(start.length, utf8.length))) {
            return;
        }
        ClassModel model = rules.model(raw);
        if (model.kind() != TypeKind.OBJECT
                || model.read().isEmpty()
                || !model.subtypes().cases().isEmpty()
                || rules.converter(type, false) != null) {
            known.set(ANY);
        } else if (Json.parse(utf8) instanceof Map<?, ?> object
                && !object.isEmpty()
                && rules.fields(model, object).keySet().stream().noneMatch(model::knows)) {
            known.set(ANY);
            rules.warn(
                    "a payload with the fields "
                            + LogText.of(object.keySet().stream().limit(5).toList().toString()),
                    raw.getName()
                            + " has none of them, so all its properties are empty; check that sender and receiver use the same type");
        } else {
            known.set(startOf(utf8));
        }
    }

    private static byte[] startOf(byte[] utf8) {
        int end = 0;
        while (end < Math.min(utf8.length, MAX_START) && utf8[end] != ':') {
            end++;
        }
        return Arrays.copyOf(utf8, end);
    }
}
