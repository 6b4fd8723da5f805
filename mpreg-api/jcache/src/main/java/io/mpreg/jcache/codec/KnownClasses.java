package io.mpreg.jcache.codec;

import java.io.Externalizable;
import java.io.InvalidClassException;
import java.io.ObjectStreamClass;
import java.io.ObjectStreamField;
import java.io.Serializable;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * The classes that have passed a manager's rules, with their descriptors. A stream names a class
 * and a fingerprint of its fields, so a read parses no descriptor and matches no pattern.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class KnownClasses {
    private static final List<Class<?>> PRIMITIVES =
            List.of(
                    boolean.class,
                    byte.class,
                    char.class,
                    short.class,
                    int.class,
                    long.class,
                    float.class,
                    double.class,
                    void.class);

    private final ClassLoader loader;
    private final ClassRules rules;
    private final Map<String, Known> byName = new ConcurrentHashMap<>();

    /** A class, and a number that changes with its serialized form. */
    record Known(ObjectStreamClass descriptor, long fingerprint) {}

    /** The refusal of a class that is there. */
    static final class Refusal extends InvalidClassException {
        private static final long serialVersionUID = 1L;

        Refusal(String reason) {
            super(reason);
        }
    }

    KnownClasses(ClassLoader loader, ClassRules rules) {
        this.loader = loader;
        this.rules = rules;
    }

    /** Returns a class that the application serializes, which it may read from now on. */
    Known written(Class<?> type) throws InvalidClassException {
        Known known = byName.get(type.getName());
        if (known != null && known.descriptor.forClass() == type) {
            return known;
        }
        if (rules.forbids(type)) {
            throw refused(type);
        }
        return remember(type);
    }

    /** Returns a class that a stream names. A refused class is not initialized. */
    Known named(String name) throws InvalidClassException {
        Known known = byName.get(name);
        if (known != null) {
            return known;
        }
        Class<?> type = load(name);
        if (!rules.allows(type)) {
            throw refused(type);
        }
        // The fields of its superclasses are a part of it.
        for (Class<?> parent = type.getSuperclass();
                parent != null
                        && Serializable.class.isAssignableFrom(parent)
                        && !rules.forbids(parent);
                parent = parent.getSuperclass()) {
            remember(parent);
        }
        return remember(type);
    }

    private Class<?> load(String name) throws InvalidClassException {
        try {
            return Class.forName(name, false, loader);
        } catch (ClassNotFoundException e) {
            return PRIMITIVES.stream()
                    .filter(type -> type.getName().equals(name))
                    .findAny()
                    .orElseThrow(
                            () ->
                                    new InvalidClassException(
                                            "the cache manager's class loader has no " + name));
        }
    }

    private static InvalidClassException refused(Class<?> type) {
        return new Refusal(
                "the object filter refuses "
                        + type.getName()
                        + "; if you trust the region's writers, allow the class with "
                        + ClassRules.PROPERTY);
    }

    private Known remember(Class<?> type) {
        ObjectStreamClass descriptor = ObjectStreamClass.lookupAny(type);
        Known known = new Known(descriptor, fingerprint(descriptor));
        byName.put(type.getName(), known);
        return known;
    }

    private static long fingerprint(ObjectStreamClass descriptor) {
        Class<?> type = descriptor.forClass();
        StringBuilder form = new StringBuilder();
        form.append(type.isArray() ? 0 : descriptor.getSerialVersionUID())
                .append(type.isEnum())
                .append(Externalizable.class.isAssignableFrom(type))
                .append(writesItself(type));
        for (ObjectStreamField field : descriptor.getFields()) {
            form.append(' ').append(field.getName()).append(' ').append(field.getTypeCode());
            form.append(field.getTypeString());
        }
        return ByteBuffer.wrap(Base64.getUrlDecoder().decode(Digests.of(form))).getLong();
    }

    private static boolean writesItself(Class<?> type) {
        return Serializable.class.isAssignableFrom(type)
                && Stream.of(type.getDeclaredMethods())
                        .anyMatch(method -> method.getName().equals("writeObject"));
    }
}
