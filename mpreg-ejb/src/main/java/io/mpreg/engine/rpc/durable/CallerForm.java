package io.mpreg.engine.rpc.durable;

import io.mpreg.engine.gate.Caller;
import io.mpreg.wire.Fields;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The JSON form of a caller, in stored requests and between nodes. */
public final class CallerForm {
    private CallerForm() {}

    public static Map<String, Object> of(Caller caller) {
        Map<String, Object> object = new LinkedHashMap<>();
        object.put("application", caller.application());
        object.put("principal", caller.principal());
        object.put("roles", List.copyOf(caller.roles()));
        object.put("origin", caller.origin().name());
        return object;
    }

    public static Caller caller(Fields object) {
        return new Caller(
                object.text("application"),
                object.text("principal"),
                Set.copyOf(object.texts("roles")),
                object.choice("origin", Caller.Origin.class, Caller.Origin.REMOTE));
    }
}
