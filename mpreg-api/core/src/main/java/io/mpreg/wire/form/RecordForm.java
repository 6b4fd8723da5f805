package io.mpreg.wire.form;

import io.mpreg.wire.Fields;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The form of a record, with its constructor and accessors resolved. */
final class RecordForm<T extends Record> implements Form<T> {

    private final Constructor<T> constructor;
    private final List<Method> accessors;
    private final List<Form<Object>> parts;
    private final Map<String, Function<T, @Nullable Object>> extras;
    private final List<String> names;
    private final boolean reorders;

    /**
     * Creates the form.
     *
     * @param parts the fields of each component
     * @param extras the fields that are only written
     * @param reorders whether the names have another order than the parts and extras
     */
    RecordForm(
            Class<T> type,
            List<Form<Object>> parts,
            Map<String, Function<T, @Nullable Object>> extras,
            List<String> names,
            boolean reorders) {
        RecordComponent[] components = type.getRecordComponents();
        try {
            constructor =
                    type.getDeclaredConstructor(
                            Stream.of(components)
                                    .map(RecordComponent::getType)
                                    .toArray(Class<?>[]::new));
        } catch (NoSuchMethodException e) {
            throw new IllegalArgumentException(type + " is no record", e);
        }
        this.accessors = Stream.of(components).map(RecordComponent::getAccessor).toList();
        this.parts = parts;
        this.extras = new LinkedHashMap<>(extras);
        this.names = names;
        this.reorders = reorders;
        // Records between members are often not public.
        constructor.setAccessible(true);
        accessors.forEach(accessor -> accessor.setAccessible(true));
    }

    @Override
    public T read(Fields in) {
        Object[] values = new Object[parts.size()];
        for (int i = 0; i < values.length; i++) {
            values[i] = parts.get(i).read(in);
        }
        try {
            return constructor.newInstance(values);
        } catch (ReflectiveOperationException e) {
            throw unwrapped(e);
        }
    }

    @Override
    public void write(T value, Map<String, @Nullable Object> out) {
        if (!reorders) {
            writeParts(value, out);
            return;
        }
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        writeParts(value, fields);
        for (String name : names) {
            if (fields.containsKey(name)) {
                out.put(name, fields.remove(name));
            }
        }
        // An inline form may write fields whose names it does not know in advance.
        out.putAll(fields);
    }

    private void writeParts(T value, Map<String, @Nullable Object> out) {
        try {
            for (int i = 0; i < parts.size(); i++) {
                parts.get(i).write(accessors.get(i).invoke(value), out);
            }
        } catch (ReflectiveOperationException e) {
            throw unwrapped(e);
        }
        extras.forEach((name, json) -> out.computeIfAbsent(name, any -> json.apply(value)));
    }

    @Override
    public List<String> names() {
        return names;
    }

    /* A record's own refusal of its components passes unchanged. */
    private static RuntimeException unwrapped(ReflectiveOperationException failure) {
        if (failure.getCause() instanceof Error error) {
            throw error;
        }
        return failure instanceof InvocationTargetException
                        && failure.getCause() instanceof RuntimeException own
                ? own
                : new IllegalStateException(failure);
    }
}
