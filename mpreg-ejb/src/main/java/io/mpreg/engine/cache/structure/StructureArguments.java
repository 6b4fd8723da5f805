package io.mpreg.engine.cache.structure;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Payload;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.wire.json.Json;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The arguments of an operation on a data structure, as trees by name. */
public final class StructureArguments {

    /** The most bytes that a structure adds to a value. */
    private static final int ENVELOPE = 64;

    private final String operation;
    private final Map<String, @Nullable Object> values;

    private final int size;

    private StructureArguments(String operation, Map<String, @Nullable Object> values, int size) {
        this.size = size;
        this.operation = operation;
        this.values = values;
    }

    public static StructureArguments encode(
            String operation, Map<String, ?> given, ClientContext context) {
        Map<String, @Nullable Object> trees = new HashMap<>();
        int size = ENVELOPE;
        for (Map.Entry<String, ?> argument : given.entrySet()) {
            Payload payload = context.encode(argument.getValue());
            size += payload.size();
            trees.put(argument.getKey(), JsonTrees.tree(payload));
        }
        return new StructureArguments(operation, trees, size);
    }

    /** The most bytes that the JSON of a structure can grow by with them. */
    public int size() {
        return size;
    }

    /** Whether one of them may be nested too deeply for a structure. */
    public boolean isDeep() {
        for (Object value : values.values()) {
            if (!JsonTrees.fits(value, Json.MAX_DEPTH - 2)) {
                return true;
            }
        }
        return false;
    }

    /** The value of an argument, which may be null but must be there. */
    @Nullable Object value(String name) {
        if (!values.containsKey(name)) {
            throw MpregRequestException.field(
                    name, "operation '" + operation + "' needs it and it is missing");
        }
        return values.get(name);
    }

    /** The value of an argument, or of {@code value} if only that is there. */
    @Nullable Object valueOf(String name) {
        return value(values.containsKey(name) || !values.containsKey("value") ? name : "value");
    }

    String text(String name) {
        if (valueOf(name) instanceof String text) {
            return text;
        }
        throw MpregRequestException.field(name, "it must be a string");
    }

    Number number(String name) {
        if (valueOf(name) instanceof Number number) {
            return number;
        }
        throw MpregRequestException.field(name, "it must be a number");
    }

    Number number(String name, long otherwise) {
        boolean there = values.get(name) != null || values.get("value") != null;
        return there ? number(name) : otherwise;
    }

    /** A whole number, which must be there. */
    int index(String name) {
        return whole(name, value(name));
    }

    int index(String name, int otherwise) {
        Object value = values.get(name);
        return value == null ? otherwise : whole(name, value);
    }

    private static int whole(String name, @Nullable Object value) {
        if (value instanceof Long number
                && number >= Integer.MIN_VALUE
                && number <= Integer.MAX_VALUE) {
            return number.intValue();
        }
        throw MpregRequestException.field(name, "it must be a whole number");
    }
}
