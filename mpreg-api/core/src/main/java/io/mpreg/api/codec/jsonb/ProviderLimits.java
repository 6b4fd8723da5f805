package io.mpreg.api.codec.jsonb;

import io.mpreg.api.codec.mapping.ClassModel;
import io.mpreg.api.codec.mapping.Converter;
import io.mpreg.api.codec.mapping.GenericTypes;
import io.mpreg.api.codec.mapping.Property;
import io.mpreg.api.codec.mapping.TreeWriter;
import io.mpreg.api.codec.mapping.TypeGraph;
import io.mpreg.api.codec.mapping.TypeKind;
import io.mpreg.api.rpc.Ref;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.json.Scalars;
import jakarta.json.JsonValue;
import java.lang.reflect.Executable;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.net.URI;
import java.net.URL;
import java.time.Duration;
import java.time.Period;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.Calendar;
import java.util.Collection;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Decides which values and types the JSON-B provider would refuse or damage. A class is judged
 * once. Values are inspected only at members whose declared type leaves the answer open.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class ProviderLimits {

    /** Without {@code TimeZone}, whose daylight saving time the provider drops. */
    private static final List<Class<?>> STANDARD =
            List.of(
                    String.class,
                    UUID.class,
                    URI.class,
                    URL.class,
                    Duration.class,
                    Period.class,
                    ZoneId.class);

    private static final Set<Class<?>> FLOATING =
            Set.of(double.class, Double.class, float.class, Float.class);

    /**
     * The verdict on a class, and the properties whose values may change it.
     *
     * @param clearable those whose null the provider would leave out, although it may be needed
     */
    private record Verdict(
            ClassModel model,
            boolean writes,
            boolean converted,
            List<Property> open,
            List<Property> clearable) {}

    private final JsonbRules rules;
    private final Map<Class<?>, Verdict> verdicts = new ConcurrentHashMap<>();

    private volatile boolean expectsNaN;

    ProviderLimits(JsonbRules rules) {
        this.rules = rules;
    }

    /**
     * Begins to inspect floating-point members, after the provider has refused a value that MPREG
     * could write. Other applications do not pay for the search for NaN.
     */
    void misjudged() {
        if (!expectsNaN) {
            expectsNaN = true;
            verdicts.clear();
        }
    }

    boolean reads(Type type) {
        return TypeGraph.of(type, Converter.Lookup.NONE, rules, false).stream()
                .allMatch(this::readsPart);
    }

    private boolean readsPart(TypeGraph.Part part) {
        ClassModel model = part.model();
        Class<?> type = model.type();
        return isStandard(part)
                && switch (model.kind()) {
                    // Its sets and maps lose the order of the message.
                    case MAP -> false;
                    case COLLECTION ->
                            GenericTypes.isJdk(type) && !Set.class.isAssignableFrom(type);
                    // The number check cannot follow a discriminator, and it ignores that of a
                    // case.
                    case ENUM -> model.subtypes().tags().isEmpty();
                    case OBJECT ->
                            model.subtypes().cases().isEmpty()
                                    && model.subtypes().tags().isEmpty()
                                    && creates(model)
                                    && !Iterable.class.isAssignableFrom(type)
                                    && model.read().stream().allMatch(ProviderLimits::isAccessible);
                    case ANY -> type != Object.class;
                    default -> true;
                };
    }

    private boolean creates(ClassModel model) {
        Class<?> type = model.type();
        Executable creator = model.creator();
        if (creator == null
                || (creator.getParameterCount() == 0
                        && Modifier.isProtected(creator.getModifiers()))) {
            return true;
        }
        return Modifier.isPublic(type.getModifiers() & creator.getModifiers())
                && (!type.isRecord()
                        || type.getDeclaredConstructors().length == 1
                        || rules.creator(type) != null);
    }

    private static boolean isAccessible(Property property) {
        Class<?> owner = property.member().getDeclaringClass();
        return !property.inferred()
                && (Modifier.isPublic(owner.getModifiers()) || owner.isAnonymousClass());
    }

    private static boolean isStandard(TypeGraph.Part part) {
        Class<?> type = part.model().type();
        return switch (part.model().kind()) {
            case SCALAR ->
                    Scalars.has(type)
                            || STANDARD.stream().anyMatch(known -> known.isAssignableFrom(type));

            case COLLECTION -> type != Iterable.class;
            case MAP -> !isLegacyTime(GenericTypes.raw(GenericTypes.key(part.type())));
            case ENTRY -> false;
            case ENCODED -> Ref.class.isAssignableFrom(type) || Number.class.isAssignableFrom(type);
            // The provider fails to resolve some nested type arguments.
            case OBJECT ->
                    GenericTypes.nesting(part.type()) <= 1
                            && (part.model().subtypes().annotated()
                                    || part.model().subtypes().cases().isEmpty());
            default -> true;
        };
    }

    /* The provider writes a key with toString, which it cannot parse for these types. */
    private static boolean isLegacyTime(Class<?> key) {
        return Date.class.isAssignableFrom(key) || Calendar.class.isAssignableFrom(key);
    }

    boolean writes(Object value) {
        return writes(value, Object.class, 0);
    }

    private boolean writes(@Nullable Object value, Type declared, int depth) {
        if (value == null || value instanceof String) {
            return true;
        }
        if (value instanceof Double || value instanceof Float) {
            return Double.isFinite(((Number) value).doubleValue());
        }
        Verdict verdict = verdicts.get(value.getClass());
        if (verdict == null) {
            verdict = verdicts.computeIfAbsent(value.getClass(), this::judge);
        }
        ClassModel model = verdict.model();
        boolean tagged =
                model.subtypes().needsTags(value)
                        && !model.subtypes().annotated()
                        && GenericTypes.raw(declared) != model.type();
        if (!verdict.writes() || tagged || depth > Json.MAX_DEPTH) {
            return false;
        }
        if (verdict.converted()) {
            // The provider overlooks the annotations of a class that it meets in an untyped place.
            return depth == 0
                    || GenericTypes.isJdk(model.type())
                    || value instanceof JsonValue
                    || GenericTypes.raw(declared) == model.type();
        }
        rules.sentAs(model, declared);
        if (model.kind() == TypeKind.COLLECTION || model.kind() == TypeKind.MAP) {
            rules.sentItems(value, model, declared);
        }
        return switch (model.kind()) {
            case OPTIONAL -> writes(TreeWriter.content(value), GenericTypes.item(declared), depth);
            case ARRAY ->
                    value instanceof Object[] items
                            ? writesAll(Arrays.asList(items), GenericTypes.item(declared), depth)
                            : isFinite(value);
            case COLLECTION -> writesAll((Collection<?>) value, GenericTypes.item(declared), depth);
            case MAP -> writesMap((Map<?, ?>) value, declared, depth);
            default -> writesProperties(value, verdict, depth);
        };
    }

    private static boolean isFinite(Object array) {
        if (array instanceof float[] floats) {
            for (float one : floats) {
                if (!Float.isFinite(one)) {
                    return false;
                }
            }
        }
        return !(array instanceof double[] doubles)
                || Arrays.stream(doubles).allMatch(Double::isFinite);
    }

    private boolean writesAll(Collection<?> items, Type declared, int depth) {
        for (Object item : items) {
            if (!writes(item, declared, depth + 1)) {
                return false;
            }
        }
        return true;
    }

    private boolean writesMap(Map<?, ?> map, Type declared, int depth) {
        Type keyType = GenericTypes.key(declared);
        for (Object key : map.keySet()) {
            if (key == null) {
                rules.sentNullKey(declared);
            }
            if (key != null && !(key instanceof String) && !key.getClass().equals(keyType)) {
                // The provider keeps the form of the first untyped map for all later ones.
                TypeKind kind = rules.model(key.getClass()).kind();
                if ((kind != TypeKind.SCALAR && kind != TypeKind.ENUM)
                        || key instanceof ZoneId
                        || isLegacyTime(key.getClass())) {
                    return false;
                }
            }
            if (!writes(key, keyType, depth + 1)) {
                return false;
            }
        }
        return writesAll(map.values(), GenericTypes.value(declared), depth);
    }

    private boolean writesProperties(Object owner, Verdict verdict, int depth) {
        for (Property property : verdict.clearable()) {
            if (verdict.model().needsNull(property, property.get(owner))) {
                return false;
            }
        }
        for (Property property : verdict.open()) {
            if (!writes(property.get(owner), property.type(), depth + 1)) {
                return false;
            }
        }
        return true;
    }

    private Verdict judge(Class<?> type) {
        ClassModel model = rules.model(type);
        boolean converted = rules.converter(type, true) != null;
        boolean proxy = model.kind() == TypeKind.OBJECT && model.type() != type;
        boolean writes =
                !proxy
                        && (converted || !model.isOpaque())
                        && TypeGraph.of(type, Converter.Lookup.NONE, rules, true).stream()
                                .allMatch(
                                        part ->
                                                isStandard(part)
                                                        && (part.model().kind() == TypeKind.FOREIGN
                                                                || part.model().written().stream()
                                                                        .allMatch(
                                                                                ProviderLimits
                                                                                        ::isAccessible)));
        if (writes && !converted) {
            rules.sent(model);
        }
        return new Verdict(
                model,
                writes,
                converted,
                model.kind() == TypeKind.OBJECT
                        ? model.written().stream().filter(this::isOpen).toList()
                        : List.of(),
                converted ? List.of() : model.clearable());
    }

    private boolean isOpen(Property property) {
        Converter.Lookup own = property.style().converters();
        return rules.converter(property.type(), own, true) == null
                && TypeGraph.of(property.type(), own, rules, true).stream()
                        .map(TypeGraph.Part::model)
                        .anyMatch(
                                model ->
                                        switch (model.kind()) {
                                            case ANY, OBJECT, FOREIGN ->
                                                    !Modifier.isFinal(model.type().getModifiers())
                                                            || !model.clearable().isEmpty();
                                            case MAP -> true;
                                            case COLLECTION ->
                                                    SortedSet.class.isAssignableFrom(model.type());
                                            default ->
                                                    expectsNaN && FLOATING.contains(model.type());
                                        });
    }
}
