package io.mpreg.jcache.codec;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import java.io.Serializable;
import java.lang.reflect.Array;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Date;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The canonical text of a key: the same for equal keys on every JVM, and different for others.
 *
 * <p>Serialized bytes are no such form: they show shared references, the capacity and order of hash
 * tables, cached values and fields that {@code equals} ignores. Nor is {@code hashCode}, which for
 * enums and classes differs between JVMs. So lists, sets and maps are written by their contracts,
 * and for other classes {@code equals} itself is asked: each field in turn is cleared or simplified
 * in a rebuilt key, and stays so if that key is still equal. The text describes the simplest equal
 * key that is found in this way. Two keys with the same text equal the same key, and so each other.
 */
final class KeyForm {
    private static final int MAX_DEPTH = 100;

    private final ObjectStreams streams;
    private final Map<Class<?>, Optional<ObjectShape>> shapes;
    private final List<Object> path = new ArrayList<>();
    private String text = "";
    private String kind = "";

    private KeyForm(ObjectStreams streams, Map<Class<?>, Optional<ObjectShape>> shapes) {
        this.shapes = shapes;
        this.streams = streams;
    }

    static KeyForm of(
            Object key, ObjectStreams streams, Map<Class<?>, Optional<ObjectShape>> shapes) {
        KeyForm form = new KeyForm(streams, shapes);
        form.text = form.whole(key);
        String head = form.text.substring(0, form.text.indexOf('('));
        form.kind = head.substring(head.lastIndexOf('.') + 1);
        return form;
    }

    String text() {
        return text;
    }

    /**
     * Returns the simple name of the key's class, or one such as {@code List} for all equal ones.
     */
    String kind() {
        return kind;
    }

    /** Describes an object that its own {@code equals} compares. */
    private String whole(@Nullable Object value) {
        Part root = new Part(value);
        return describe(root, new Trial(value, root));
    }

    @SuppressWarnings("ReferenceEquality") // the same instance
    private String describe(Part part, Trial trial) {
        Object value = part.value;
        if (value == null) {
            return "null()";
        }
        for (int i = 0; i < path.size(); i++) {
            if (path.get(i) == value) {
                return term("cycle", String.valueOf(path.size() - i));
            }
        }
        if (path.size() == MAX_DEPTH) {
            throw MpregException.of(
                    ErrorCode.CONVERSION,
                    "a key of "
                            + path.get(0).getClass().getTypeName()
                            + " is more than "
                            + MAX_DEPTH
                            + " objects deep; use a simpler key");
        }
        path.add(value);
        String known = byContract(value);
        String described = known != null ? known : byTrial(part, value, trial);
        path.remove(path.size() - 1);
        return described;
    }

    @SuppressWarnings("JavaUtilDate") // applications have such keys
    private @Nullable String byContract(Object value) {
        Class<?> type = value.getClass();
        String readable = ReadableKey.nameOf(value);
        if (readable != null || value instanceof Character) {
            return term(type.getName(), value.toString());
        } else if (value instanceof Enum<?> constant) {
            return term(constant.getDeclaringClass().getName(), constant.name());
        } else if (value instanceof Class<?> named) {
            return term("Class", named.getName());
        } else if (value instanceof byte[] bytes) {
            return term("bytes", Base64.getEncoder().encodeToString(bytes));
        } else if (type.isArray()) {
            return term(
                    type.getComponentType().isPrimitive() ? type.getComponentType() + "s" : "array",
                    IntStream.range(0, Array.getLength(value))
                            .mapToObj(i -> whole(Array.get(value, i))));
        } else if (value instanceof List<?> list) {
            return term("List", list.stream().map(this::whole));
        } else if (value instanceof Set<?> set) {
            return term("Set", set.stream().map(this::whole).sorted());
        } else if (value instanceof Map<?, ?> map) {
            return term("Map", map.entrySet().stream().map(this::whole).sorted());
        } else if (value instanceof Map.Entry<?, ?> entry) {
            return term("Entry", whole(entry.getKey()) + whole(entry.getValue()));
        } else if (value instanceof Date date) {
            // A Timestamp has more than milliseconds; the other subclasses equal a plain Date.
            return type.getName().equals("java.sql.Timestamp")
                    ? term("Timestamp", date.toInstant().toString())
                    : term("Date", String.valueOf(date.getTime()));
        } else if (type.getPackageName().equals("java.time") || value instanceof Locale) {
            return term(type.getName(), value.toString());
        }
        return JdkKeys.text(value).map(text -> term(type.getName(), text)).orElse(null);
    }

    private String byTrial(Part part, Object value, Trial trial) {
        ObjectShape shape = shapes.computeIfAbsent(value.getClass(), ObjectShape::of).orElse(null);
        // The first comparison fills the caches that equals makes, so that all keys have them.
        if (shape == null || !trial.opens(part, shape) || !trial.opens(part, shape)) {
            return term(
                    value.getClass().getName(),
                    value instanceof Serializable
                            ? Base64.getEncoder().encodeToString(streams.write(value))
                            : "");
        }
        for (ObjectShape parent = shape.parent();
                parent != null && trial.opens(part, parent);
                parent = parent.parent()) {
            shape = parent;
        }
        StringBuilder fields = new StringBuilder();
        for (int i = 0; i < shape.size(); i++) {
            Part field = part.fields.get(i);
            if (!trial.replaces(field, shape.blank(i)) && !shape.isCachedHash(i, value)) {
                trial.simplify(field);
                fields.append(shape.name(i)).append('=').append(describe(field, trial));
            }
        }
        return term(shape.type().getName(), fields.toString());
    }

    private static String term(String head, Stream<String> parts) {
        return term(head, parts.collect(Collectors.joining()));
    }

    /* The length keeps a text from passing for structure. */
    private static String term(String head, String content) {
        return head + "(" + content.length() + ":" + content + ")";
    }

    /** An object within a key, as it is or as it is rebuilt from its fields. */
    private static final class Part {
        @Nullable Object value;
        @Nullable ObjectShape shape;
        List<Part> fields = List.of();

        Part(@Nullable Object value) {
            this.value = value;
        }

        @Nullable Object build() throws ReflectiveOperationException {
            if (shape == null) {
                return value;
            }
            @Nullable Object[] built = new Object[fields.size()];
            for (int i = 0; i < built.length; i++) {
                built[i] = fields.get(i).build();
            }
            return shape.create(built);
        }
    }

    /** The changes of a rebuilt key; each is undone unless the key stays equal to the original. */
    private record Trial(@Nullable Object original, Part root) {

        boolean opens(Part part, ObjectShape shape) {
            ObjectShape before = part.shape;
            List<Part> fields = part.fields;
            part.shape = shape;
            part.fields =
                    shape.read(Objects.requireNonNull(part.value)).stream().map(Part::new).toList();
            if (holds()) {
                return true;
            }
            part.shape = before;
            part.fields = fields;
            return false;
        }

        boolean replaces(Part part, @Nullable Object simpler) {
            Object before = part.value;
            part.value = simpler;
            if (before == null || (simpler != null && simpler.equals(before)) || holds()) {
                return true;
            }
            part.value = before;
            return false;
        }

        void simplify(Part part) {
            if (part.value instanceof String text) {
                replaces(part, text.strip());
            }
            if (part.value instanceof String text) {
                replaces(part, text.toLowerCase(Locale.ROOT));
            } else if (part.value instanceof BigDecimal number) {
                replaces(part, number.stripTrailingZeros());
            }
        }

        private boolean holds() {
            try {
                Object rebuilt = root.build();
                return Objects.equals(original, rebuilt) && Objects.equals(rebuilt, original);
            } catch (ReflectiveOperationException
                    | RuntimeException
                    | AssertionError
                    | StackOverflowError e) {
                // The constructor or equals needs the field.
                return false;
            }
        }
    }
}
