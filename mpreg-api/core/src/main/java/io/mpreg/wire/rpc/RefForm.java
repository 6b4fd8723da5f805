package io.mpreg.wire.rpc;

import io.mpreg.api.rpc.Ref;
import io.mpreg.wire.Millis;
import java.util.LinkedHashMap;
import java.util.Map;

/** The JSON form of a reference inside arguments. */
public final class RefForm {

    public static final String REF = "$ref";
    public static final String EVENT = "$event";

    /** The field with the name of a signal. */
    public static final String SIGNAL = "$signal";

    public static final String TYPE = "type";
    public static final String FIELD = "field";
    public static final String TIMEOUT = "timeoutMs";

    private RefForm() {}

    /** Writes a reference. The values are texts, but for the timeout, which is a {@code Long}. */
    public static Map<String, Object> of(Ref ref) {
        if (ref.event().isEmpty()) {
            return Map.of(REF, ref.path());
        }
        Map<String, Object> object = new LinkedHashMap<>();
        object.put(EVENT, ref.event().get());
        ref.type().ifPresent(type -> object.put(TYPE, type.name()));
        if (!ref.path().isEmpty()) {
            object.put(FIELD, ref.path());
        }
        ref.timeout().ifPresent(time -> object.put(TIMEOUT, Millis.of(time)));
        return object;
    }
}
