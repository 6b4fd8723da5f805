package io.mpreg.engine;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/** A copy of a record with some components replaced, so that a test names only those. */
public final class RecordCopy<T extends Record> {

    private final T base;
    private final Map<String, Object> changes = new HashMap<>();

    private RecordCopy(T base) {
        this.base = base;
    }

    public static <T extends Record> RecordCopy<T> of(T base) {
        return new RecordCopy<>(base);
    }

    public RecordCopy<T> with(String component, Object value) {
        if (Arrays.stream(base.getClass().getRecordComponents())
                .noneMatch(one -> one.getName().equals(component))) {
            throw new AssertionError(base.getClass() + " has no component " + component);
        }
        changes.put(component, value);
        return this;
    }

    /** Calls the canonical constructor, and passes on its refusal. */
    @SuppressWarnings("unchecked") // the constructor of the base's own class
    public T build() {
        RecordComponent[] components = base.getClass().getRecordComponents();
        Class<?>[] types = new Class<?>[components.length];
        Object[] values = new Object[components.length];
        try {
            for (int i = 0; i < components.length; i++) {
                types[i] = components[i].getType();
                values[i] =
                        changes.getOrDefault(
                                components[i].getName(), components[i].getAccessor().invoke(base));
            }
            return (T) base.getClass().getDeclaredConstructor(types).newInstance(values);
        } catch (InvocationTargetException e) {
            throw (RuntimeException) e.getCause();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot copy " + base + " with " + changes, e);
        }
    }
}
