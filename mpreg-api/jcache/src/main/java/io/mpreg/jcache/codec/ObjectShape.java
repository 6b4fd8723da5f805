package io.mpreg.jcache.codec;

import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The fields of a class or record, and the means to build an instance from their values. */
final class ObjectShape {
    private final Class<?> type;
    private final List<Field> fields = new ArrayList<>();
    private final Constructor<?> constructor;
    private final @Nullable ObjectShape parent;

    private ObjectShape(Class<?> type) throws ReflectiveOperationException {
        this.type = type;
        if (type.isRecord()) {
            for (RecordComponent component : type.getRecordComponents()) {
                fields.add(type.getDeclaredField(component.getName()));
            }
            constructor =
                    type.getDeclaredConstructor(
                            fields.stream().map(Field::getType).toArray(Class<?>[]::new));
            constructor.setAccessible(true);
        } else {
            for (Class<?> owner = type; owner != null; owner = owner.getSuperclass()) {
                Stream.of(owner.getDeclaredFields())
                        .filter(field -> !Modifier.isStatic(field.getModifiers()))
                        .sorted(Comparator.comparing(Field::getName))
                        .forEach(fields::add);
            }
            // Derived values are tried first, so that their sources are kept.
            fields.sort(Comparator.comparing(field -> !Modifier.isTransient(field.getModifiers())));
            constructor = allocator(type);
        }
        fields.forEach(field -> field.setAccessible(true));
        Class<?> above = type.getSuperclass();
        while (above != null && Modifier.isAbstract(above.getModifiers())) {
            above = above.getSuperclass();
        }
        parent = above == null ? null : of(above).orElse(null);
    }

    /** Returns the shape of a class, unless it is abstract, the JDK's or closed by its module. */
    static Optional<ObjectShape> of(Class<?> type) {
        try {
            return Modifier.isAbstract(type.getModifiers()) || ClassRules.isOfJdk(type)
                    ? Optional.empty()
                    : Optional.of(new ObjectShape(type));
        } catch (ReflectiveOperationException | RuntimeException closed) {
            return Optional.empty();
        }
    }

    /* The JDK's offer to serialization libraries, which a server's class loader may not show. */
    private static Constructor<?> allocator(Class<?> type) throws ReflectiveOperationException {
        Class<?> factory =
                Class.forName(
                        "sun.reflect.ReflectionFactory",
                        true,
                        ClassLoader.getPlatformClassLoader());
        return (Constructor<?>)
                factory.getMethod("newConstructorForSerialization", Class.class, Constructor.class)
                        .invoke(
                                factory.getMethod("getReflectionFactory").invoke(null),
                                type,
                                Object.class.getConstructor());
    }

    Class<?> type() {
        return type;
    }

    /** Returns the shape of the nearest superclass that can have instances, or null. */
    @Nullable ObjectShape parent() {
        return parent;
    }

    int size() {
        return fields.size();
    }

    String name(int index) {
        return fields.get(index).getName();
    }

    /** Returns the value that a field has before it is set. */
    @Nullable Object blank(int index) {
        Class<?> held = fields.get(index).getType();
        return held.isPrimitive() ? Array.get(Array.newInstance(held, 1), 0) : null;
    }

    /** Returns whether a field holds a hash code that each JVM computes for itself. */
    boolean isCachedHash(int index, Object instance) {
        Field field = fields.get(index);
        return Modifier.isTransient(field.getModifiers())
                && field.getName().toLowerCase(Locale.ROOT).contains("hash")
                && Integer.valueOf(instance.hashCode()).equals(read(instance).get(index));
    }

    List<@Nullable Object> read(Object instance) {
        List<@Nullable Object> values = new ArrayList<>(fields.size());
        try {
            for (Field field : fields) {
                values.add(field.get(instance));
            }
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("an accessible field cannot be read", e);
        }
        return values;
    }

    Object create(@Nullable Object[] values) throws ReflectiveOperationException {
        if (type.isRecord()) {
            return constructor.newInstance(values);
        }
        Object instance = constructor.newInstance();
        for (int i = 0; i < values.length; i++) {
            fields.get(i).set(instance, values[i]);
        }
        return instance;
    }
}
