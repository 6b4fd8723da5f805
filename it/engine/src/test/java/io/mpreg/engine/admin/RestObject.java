package io.mpreg.engine.admin;

import io.mpreg.wire.Fields;
import java.util.LinkedHashMap;
import java.util.List;

/** A JSON object of a response: a map for assertions, whose absent fields read as empty. */
public final class RestObject extends LinkedHashMap<String, Object> {
    private static final long serialVersionUID = 1L;

    /** Returns an object, or an empty one for any other value. */
    static RestObject of(Object value) {
        RestObject object = new RestObject();
        object.putAll(
                (value instanceof Fields fields ? fields : Fields.of(value)).each(one -> one));
        return object;
    }

    public String text(String name) {
        return Fields.of(this).text(name, "");
    }

    public double number(String name) {
        return Fields.of(this).number(name);
    }

    public RestObject row(String name) {
        return of(get(name));
    }

    public List<?> list(String name) {
        return Fields.of(this).items(name);
    }

    public List<RestObject> rows(String name) {
        return list(name).stream().map(RestObject::of).toList();
    }
}
