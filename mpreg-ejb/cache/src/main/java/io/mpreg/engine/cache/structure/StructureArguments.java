package io.mpreg.engine.cache.structure;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Payload;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.wire.json.Json;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The named arguments of a data structure operation, as JSON trees. */
public final class StructureArguments {

    /** The largest overhead that a structure adds to a value, in bytes. */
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
            Payload payload = context.encodeCounted(argument.getValue());
            size += payload.size();
            trees.put(argument.getKey(), JsonTrees.tree(payload));
        }
        return new StructureArguments(operation, trees, size);
    }

    /** Returns an upper bound for the bytes that these arguments add to a structure. */
    public int size() {
        return size;
    }

    /** Returns whether an argument may be nested too deeply for a structure. */
    public boolean isDeep() {
        for (Object value : values.values()) {
            if (!JsonTrees.fits(value, Json.MAX_DEPTH - 2)) {
                return true;
            }
        }
        return false;
    }

    /** Returns a required argument, whose value may be null. */
    @Nullable Object value(String name) {
        if (!values.containsKey(name)) {
            throw MpregRequestException.field(
                    name, "operation '" + operation + "' needs it and it is missing");
        }
        return values.get(name);
    }

    /** Returns a required argument, accepting {@code value} as its alternative name. */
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

    /** Returns a required integer argument. */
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
