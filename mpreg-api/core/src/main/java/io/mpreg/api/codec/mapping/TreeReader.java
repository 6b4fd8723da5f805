package io.mpreg.api.codec.mapping;

import io.mpreg.wire.json.JsonException;
import io.mpreg.wire.json.Scalars;
import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Converts JSON trees to values. Unknown fields are ignored. An absent parameter of a creator is
 * null, empty, 0 or false, and any other absent property keeps its initial value.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class TreeReader {

    private static final int QUOTED = 60;

    private final MappingRules rules;

    public TreeReader(MappingRules rules) {
        this.rules = rules;
    }

    /**
     * Converts a tree.
     *
     * @throws JsonException naming the part that does not fit
     */
    public @Nullable Object read(@Nullable Object tree, Type type) {
        return value(tree, GenericTypes.canonical(type), Converter.Lookup.NONE);
    }

    private @Nullable Object value(@Nullable Object tree, Type type, Converter.Lookup member) {
        Class<?> raw = GenericTypes.raw(type);
        if (tree == null) {
            if (raw.isPrimitive()) {
                throw new JsonException("null is not a valid " + raw.getName());
            }
            return holder(raw, null);
        }
        Converter converter = rules.converter(type, member, false);
        if (converter != null) {
            Object source =
                    converter.target() == null
                            ? tree
                            : value(tree, converter.target(), Converter.Lookup.NONE);
            return source == null ? null : converter.step().run(source);
        }
        ClassModel model = rules.model(raw);
        return switch (model.kind()) {
            case ANY -> raw == Object.class ? rules.untyped(tree) : instance(tree, raw);
            case SCALAR ->
                    tree instanceof Map && raw.isRecord()
                            ? object(tree, type, model)
                            : instance(model.scalar().read().run(tree), raw);
            case ENUM -> {
                CaseTags.check(tree, model, rules);
                yield constant(tree, raw);
            }
            case OPTIONAL -> holder(raw, value(tree, GenericTypes.item(type), member));
            case ARRAY -> array(tree, GenericTypes.item(type), member);
            case COLLECTION -> collection(tree, GenericTypes.item(type), model);
            case MAP -> map(tree, type, model, member);
            case ENTRY -> instance(entry(tree, type, member), raw);
            case ENCODED -> throw new JsonException(PayloadProblem.unsupported(model));
            case OBJECT, FOREIGN -> {
                CaseTags.check(tree, model, rules);
                Class<?> chosen = model.subtypes().cases().isEmpty() ? raw : choose(tree, model);
                yield chosen == raw
                        ? object(tree, type, model)
                        : value(tree, GenericTypes.subtype(type, chosen), Converter.Lookup.NONE);
            }
        };
    }

    private static @Nullable Object instance(@Nullable Object value, Class<?> type) {
        if (!type.isPrimitive() && !type.isInstance(value)) {
            throw new JsonException(quoted(value) + " is not a valid " + type.getName());
        }
        return value;
    }

    private static @Nullable Object holder(Class<?> type, @Nullable Object content) {
        if (type == Optional.class) {
            return Optional.ofNullable(content);
        }
        if (type == OptionalInt.class) {
            return content == null ? OptionalInt.empty() : OptionalInt.of((int) content);
        }
        if (type == OptionalLong.class) {
            return content == null ? OptionalLong.empty() : OptionalLong.of((long) content);
        }
        if (type == OptionalDouble.class) {
            return content == null ? OptionalDouble.empty() : OptionalDouble.of((double) content);
        }
        return null;
    }

    private static Object constant(Object tree, Class<?> type) {
        Object name =
                tree instanceof Map<?, ?> tagged && tagged.containsKey(Subtypes.KEY)
                        ? tagged.get("value")
                        : tree;
        for (Object constant : type.getEnumConstants()) {
            if (((Enum<?>) constant).name().equals(name)) {
                return constant;
            }
        }
        throw new JsonException(quoted(name) + " is not a constant of " + type.getName());
    }

    /** Selects a case by the discriminator or, without one, as the only case that fits. */
    private Class<?> choose(Object tree, ClassModel model) {
        Subtypes subtypes = model.subtypes();
        Object tag = tree instanceof Map<?, ?> object ? object.get(subtypes.key()) : null;
        if (tag == null
                ? model.creator() != null
                : tag.equals(subtypes.tags().get(subtypes.key()))) {
            return model.type();
        }
        Collection<Class<?>> found =
                tag == null ? subtypes.cases().values() : subtypes.named(tag.toString());
        if (tag == null || found.size() > 1) {
            found = found.stream().filter(one -> !subtypes.annotated() && fits(tree, one)).toList();
        }
        if (found.size() == 1) {
            return found.iterator().next();
        }
        List<String> names =
                subtypes.cases().values().stream()
                        .map(
                                one ->
                                        rules.model(one)
                                                .subtypes()
                                                .tags()
                                                .getOrDefault(subtypes.key(), one.getSimpleName()))
                        .toList();
        String reason =
                (tag == null && tree instanceof Map
                                ? "the field '" + subtypes.key() + "' must name"
                                : quoted(tag == null ? tree : tag) + " is not")
                        + " a case of "
                        + model.type().getName()
                        + ", which has "
                        + String.join(", ", names);
        throw tag != null && CaseTags.namesOtherCase(tag, model, rules)
                ? JsonException.otherCase(reason)
                : new JsonException(reason);
    }

    private boolean fits(Object tree, Class<?> candidate) {
        if (candidate.isEnum()) {
            return Subtypes.constants(candidate).anyMatch(tree::equals);
        }
        ClassModel model = rules.model(candidate);
        return tree instanceof Map<?, ?> object
                && object.keySet().stream()
                        .allMatch(name -> name.equals(Subtypes.KEY) || model.knows(name));
    }

    private Object array(Object tree, Type item, Converter.Lookup member) {
        List<@Nullable Object> items = new ArrayList<>();
        each(tree, one -> items.add(value(one, item, member)));
        Object array = Array.newInstance(GenericTypes.raw(item), items.size());
        for (int i = 0; i < items.size(); i++) {
            Array.set(array, i, items.get(i));
        }
        return array;
    }

    @SuppressWarnings({"unchecked", "rawtypes"}) // the items are read as the declared type
    private Object collection(Object tree, Type item, ClassModel model) {
        Collection<@Nullable Object> items =
                (Collection)
                        (model.type() == EnumSet.class
                                ? EnumSet.noneOf((Class) GenericTypes.raw(item))
                                : create(model));
        each(tree, one -> items.add(value(one, item, Converter.Lookup.NONE)));
        return items;
    }

    private static void each(Object tree, Consumer<@Nullable Object> action) {
        if (!(tree instanceof List<?> items)) {
            throw new JsonException("an array is needed");
        }
        for (int i = 0; i < items.size(); i++) {
            try {
                action.accept(items.get(i));
            } catch (JsonException e) {
                throw e.in(i);
            }
        }
    }

    @SuppressWarnings({"unchecked", "rawtypes"}) // the entries are read as the declared types
    private Object map(Object tree, Type type, ClassModel model, Converter.Lookup member) {
        Type keyType = GenericTypes.key(type);
        Type valueType = GenericTypes.value(type);
        ClassModel keys = rules.model(GenericTypes.raw(keyType));
        Map<@Nullable Object, @Nullable Object> map =
                (Map) (model.type() == EnumMap.class ? new EnumMap(keys.type()) : create(model));
        if (tree instanceof List) {
            each(
                    tree,
                    one -> {
                        Map.Entry<?, ?> entry = entry(one, type, member);
                        map.put(entry.getKey(), entry.getValue());
                    });
        } else {
            withoutTag(fields(tree, type), valueType)
                    .forEach(
                            (name, item) ->
                                    map.put(
                                            keys.kind() == TypeKind.SCALAR
                                                    ? keys.scalar().read().run(name)
                                                    : value(name, keyType, Converter.Lookup.NONE),
                                            field(name.toString(), item, valueType, member)));
        }
        return map;
    }

    /* The name of a sealed type's case is no entry of a map that cannot hold it. */
    private Map<?, ?> withoutTag(Map<?, ?> fields, Type valueType) {
        try {
            if (fields.get(Subtypes.KEY) instanceof String name) {
                value(name, valueType, Converter.Lookup.NONE);
            }
            return fields;
        } catch (JsonException unfit) {
            Map<?, ?> rest = new LinkedHashMap<>(fields);
            rest.remove(Subtypes.KEY);
            return rest;
        }
    }

    private Map.Entry<?, ?> entry(@Nullable Object tree, Type type, Converter.Lookup member) {
        Map<?, ?> object = fields(tree, type);
        if (!Set.of("key", "value").containsAll(object.keySet())) {
            throw new JsonException("a map entry has only the fields 'key' and 'value'");
        }
        Object key = field("key", object.get("key"), GenericTypes.key(type), Converter.Lookup.NONE);
        Object value = field("value", object.get("value"), GenericTypes.value(type), member);
        return GenericTypes.raw(type) == AbstractMap.SimpleEntry.class
                ? new AbstractMap.SimpleEntry<>(key, value)
                : new AbstractMap.SimpleImmutableEntry<>(key, value);
    }

    private Object object(Object tree, Type type, ClassModel model) {
        String refusal =
                model.creator() == null
                        ? PayloadProblem.uncreatable(model)
                        : rules.refusal(model, false);
        if (refusal != null) {
            throw new JsonException(refusal);
        }
        // An Iterable of one member is written as its items by the plain codec and in a call.
        boolean items =
                tree instanceof List
                        && model.parameters().size() == 1
                        && Iterable.class.isAssignableFrom(model.type());
        Map<?, ?> object =
                items
                        ? Map.of(model.parameters().get(0).name(), tree)
                        : rules.fields(model, fields(tree, type));
        @Nullable Object[] arguments = new Object[model.parameters().size()];
        for (int i = 0; i < arguments.length; i++) {
            Property parameter = model.parameters().get(i);
            arguments[i] =
                    parameter.type() instanceof Class<?> plain
                                    && plain.isPrimitive()
                                    && !object.containsKey(parameter.name())
                            ? Scalars.absent(plain)
                            : property(object, parameter, type);
        }
        Object made = create(model, arguments);
        if (!model.setters().isEmpty()) {
            // In the order of the message, as JSON-B does: a setter may depend on an earlier one.
            for (Object name : object.keySet()) {
                for (Property setter : model.setters()) {
                    if (setter.name().equals(name)) {
                        setter.set(made, property(object, setter, type));
                    }
                }
            }
        }
        return made;
    }

    private @Nullable Object property(Map<?, ?> object, Property property, Type owner) {
        return field(
                property.name(),
                object.get(property.name()),
                GenericTypes.resolve(property.type(), owner),
                property.style().converters());
    }

    private @Nullable Object field(
            String name, @Nullable Object tree, Type type, Converter.Lookup member) {
        try {
            return value(tree, type, member);
        } catch (JsonException e) {
            throw e.in(name);
        }
    }

    private static Map<?, ?> fields(@Nullable Object tree, Type type) {
        if (tree instanceof Map<?, ?> object) {
            return object;
        }
        throw new JsonException("an object is needed for " + type.getTypeName());
    }

    private static Object create(ClassModel model, @Nullable Object... arguments) {
        Executable creator = model.creator();
        if (creator == null) {
            throw new JsonException(PayloadProblem.uncreatable(model));
        }
        Converter.Step<Executable> call =
                one ->
                        one instanceof Method factory
                                ? factory.invoke(null, arguments)
                                : ((Constructor<?>) one).newInstance(arguments);
        try {
            return Objects.requireNonNull(call.run(creator), "the creator returned null");
        } catch (JsonException e) {
            JsonException refused =
                    new JsonException(
                            model.type().getName()
                                    + " refuses it: "
                                    + Objects.requireNonNullElse(e.getCause(), e));
            refused.initCause(e.getCause());
            throw refused;
        }
    }

    private static String quoted(@Nullable Object value) {
        String text = String.valueOf(value);
        return "'" + (text.length() > QUOTED ? text.substring(0, QUOTED) + "..." : text) + "'";
    }
}
