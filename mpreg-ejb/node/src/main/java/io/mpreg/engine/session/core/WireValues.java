package io.mpreg.engine.session.core;

import io.mpreg.api.Payload;
import io.mpreg.api.Value;
import io.mpreg.wire.Payloads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Converts between API values and their JSON form. */
public final class WireValues {

    private WireValues() {}

    /** Builds an object from alternating names and values, omitting null values. */
    public static Map<String, Object> object(@Nullable Object... fields) {
        Map<String, Object> object = new LinkedHashMap<>();
        for (int i = 0; i < fields.length; i += 2) {
            Object value = value(fields[i + 1]);
            if (value != null) {
                object.put((String) fields[i], value);
            }
        }
        return object;
    }

    /** Converts a payload to its JSON form; other values pass unchanged. */
    static @Nullable Object value(@Nullable Object value) {
        if (value instanceof Payload payload) {
            return Payloads.toFrame(payload);
        }
        return value instanceof Value carried ? Payloads.toFrame(carried.payload()) : value;
    }

    /** Flattens an object into alternating names and values. */
    public static @Nullable Object[] fields(Map<String, @Nullable Object> object) {
        Object[] fields = new Object[2 * object.size()];
        int at = 0;
        for (Map.Entry<String, @Nullable Object> field : object.entrySet()) {
            fields[at++] = field.getKey();
            fields[at++] = field.getValue();
        }
        return fields;
    }

    public static Map<String, Object> values(Map<String, Value> values) {
        Map<String, Object> frames = new LinkedHashMap<>();
        values.forEach((name, value) -> frames.put(name, Payloads.toFrame(value.payload())));
        return frames;
    }

    public static List<Object> values(List<Value> values) {
        List<Object> frames = new ArrayList<>(values.size());
        values.forEach(value -> frames.add(Payloads.toFrame(value.payload())));
        return frames;
    }

    /** Adds a setting that differs from the one asked for, with the protocol's name and unit. */
    public static void differ(Map<String, Object> all, String setting, Object has, Object asked) {
        if (has instanceof Duration own && asked instanceof Duration wanted) {
            differ(
                    all,
                    switch (setting) {
                        case "timeToLive" -> "ttlMs";
                        case "retainTime" -> "retainMs";
                        default -> setting + "Ms";
                    },
                    own.toMillis(),
                    wanted.toMillis());
        } else {
            all.put(setting, object("has", has, "asked", asked));
        }
    }
}
