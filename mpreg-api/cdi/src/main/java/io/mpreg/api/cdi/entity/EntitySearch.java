package io.mpreg.api.cdi.entity;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The search of one application's values for entities that lack their generated ids. It reads
 * fields and loaded collections, and so never reaches the database.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class EntitySearch {
    /** The most objects of one search. The nearest ones come first. */
    static final int MAX_OBJECTS = 100_000;

    private static final String ENTITY = "jakarta.persistence.Entity";
    private static final String GENERATED = "jakarta.persistence.GeneratedValue";

    /** The packages whose fields lead to sessions and caches. */
    private static final List<String> OPAQUE =
            List.of("java.", "jakarta.", "org.hibernate.", "org.eclipse.");

    /**
     * The methods by which the lazy collections of Hibernate and EclipseLink say that they are
     * loaded.
     */
    private static final List<String> IS_LOADED = List.of("wasInitialized", "isInstantiated");

    /** The fields of a class that JPA generates, and those that may lead to entities. */
    private record Layout(List<Field> ids, List<Field> references) {}

    private final Map<Class<?>, Layout> layouts = new ConcurrentHashMap<>();

    /** Returns the unassigned ids in a value, at any depth. */
    public List<GeneratedId> unassignedIn(@Nullable Object value) {
        if (value == null || isLeaf(value.getClass())) {
            return List.of();
        }
        List<GeneratedId> found = new ArrayList<>();
        Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        Queue<Object> open = new ArrayDeque<>();
        Consumer<@Nullable Object> reach =
                part -> {
                    if (part != null
                            && !isLeaf(part.getClass())
                            && seen.size() < MAX_OBJECTS
                            && seen.add(part)) {
                        open.add(part);
                    }
                };
        reach.accept(value);
        for (Object next = open.poll(); next != null; next = open.poll()) {
            Layout layout = layouts.computeIfAbsent(next.getClass(), EntitySearch::layoutOf);
            for (Field field : layout.ids) {
                GeneratedId id = new GeneratedId(next, field);
                if (!id.isAssigned()) {
                    found.add(id);
                }
            }
            for (Field field : layout.references) {
                reach.accept(read(field, next));
            }
            try {
                elements(next).forEach(reach);
            } catch (RuntimeException unreadable) {
                // Another thread changes it, or it wraps a lazy one. The codec may never read it.
            }
        }
        return found;
    }

    private static boolean isLeaf(Class<?> type) {
        return type.isPrimitive()
                || type == String.class
                || type == Boolean.class
                || type.isEnum()
                || Number.class.isAssignableFrom(type)
                || (type.isArray() && isLeaf(type.getComponentType()));
    }

    private static Collection<?> elements(Object value) {
        if (value instanceof Collection<?> items) {
            return isLoaded(items) ? items : List.of();
        } else if (value instanceof Map<?, ?> entries) {
            return isLoaded(entries) ? entries.values() : List.of();
        } else if (value instanceof Optional<?> item) {
            return item.stream().toList();
        }
        return value instanceof Object[] items ? Arrays.asList(items) : List.of();
    }

    /* Any other collection keeps its elements in fields, or may fetch them when it is iterated. */
    private static boolean isLoaded(Object collection) {
        Class<?> type = collection.getClass();
        if (type.getName().startsWith("java.")) {
            return true;
        }
        for (String question : IS_LOADED) {
            try {
                return Boolean.TRUE.equals(type.getMethod(question).invoke(collection));
            } catch (ReflectiveOperationException ofAnotherProvider) {
                // The next question may fit.
            }
        }
        return false;
    }

    private static Layout layoutOf(Class<?> type) {
        List<Field> ids = new ArrayList<>();
        List<Field> references = new ArrayList<>();
        // A lazy proxy is a subclass without the annotation, and its own id stays empty.
        boolean entity = has(type, ENTITY);
        try {
            for (Class<?> level = type;
                    level != null && !isOpaque(level);
                    level = level.getSuperclass()) {
                for (Field field : level.getDeclaredFields()) {
                    boolean id = entity && isGenerated(field);
                    if ((id || mayRefer(field)) && field.trySetAccessible()) {
                        (id ? ids : references).add(field);
                    }
                }
            }
        } catch (NoClassDefFoundError optionalMember) {
            // JPA cannot use such a class either.
        }
        return new Layout(ids, references);
    }

    private static boolean isOpaque(Class<?> type) {
        return OPAQUE.stream().anyMatch(type.getName()::startsWith);
    }

    private static boolean mayRefer(Field field) {
        return (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0
                && !field.isSynthetic()
                && !isLeaf(field.getType());
    }

    private static boolean isGenerated(Field field) {
        return has(field, GENERATED)
                || Stream.of(field.getDeclaringClass().getDeclaredMethods())
                        .anyMatch(
                                getter ->
                                        getter.getName().equalsIgnoreCase("get" + field.getName())
                                                && has(getter, GENERATED));
    }

    private static boolean has(AnnotatedElement element, String annotation) {
        return Stream.of(element.getDeclaredAnnotations())
                .anyMatch(one -> one.annotationType().getName().equals(annotation));
    }

    static @Nullable Object read(Field field, Object owner) {
        try {
            return field.get(owner);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(field + " was accessible before", e);
        }
    }
}
