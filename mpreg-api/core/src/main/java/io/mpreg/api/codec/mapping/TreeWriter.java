package io.mpreg.api.codec.mapping;

import io.mpreg.api.Payload;
import io.mpreg.api.Value;
import io.mpreg.api.rpc.Ref;
import io.mpreg.wire.Payloads;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.json.JsonException;
import io.mpreg.wire.json.Scalars;
import io.mpreg.wire.rpc.RefForm;
import java.lang.reflect.Array;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Converts one value to a JSON tree. <b>Not</b> thread-safe. */
public final class TreeWriter {

    private final MappingRules rules;
    private final List<Object> ancestors = new ArrayList<>();

    /** The number of open JSON objects. */
    private int objects;

    private TreeWriter(MappingRules rules) {
        this.rules = rules;
    }

    /**
     * Converts a value.
     *
     * @throws JsonException naming the member that cannot be written
     */
    public static @Nullable Object write(Object value, MappingRules rules) {
        return new TreeWriter(rules).value(value, Object.class, Converter.Lookup.NONE);
    }

    /** Converts a value as that of a property. */
    static @Nullable Object write(Object value, Property property, MappingRules rules) {
        return new TreeWriter(rules)
                .field(property.name(), value, property.type(), property.style().converters());
    }

    private @Nullable Object value(@Nullable Object value, Type declared, Converter.Lookup member) {
        if (value == null) {
            return null;
        }
        ClassModel model = rules.model(value.getClass());
        boolean exact = GenericTypes.raw(declared) == model.type();
        Converter converter = rules.converter(declared, member, true);
        boolean tagged = converter == null && (!exact || model.subtypes().annotated());
        if (converter == null && !exact) {
            converter = rules.converter(model.type(), member, true);
        }
        if (converter == null && model.kind() == TypeKind.SCALAR) {
            return model.scalar().write().run(value);
        }
        Object tree =
                converter == null
                        ? mapped(value, model, declared, member)
                        : converted(value, converter);
        if (!exact && converter == null) {
            rules.sent(model);
            rules.sentAs(model, declared);
        }
        return tagged && model.subtypes().needsTags(value) ? tagged(tree, model) : tree;
    }

    private @Nullable Object converted(Object value, Converter converter) {

        Object result = converter.step().run(value);
        return converter.target() == null
                ? result
                : value(result, converter.target(), Converter.Lookup.NONE);
    }

    private static @Nullable Object tagged(@Nullable Object tree, ClassModel model) {
        Map<Object, @Nullable Object> object = new LinkedHashMap<>(model.subtypes().tags());
        if (tree instanceof Map<?, ?> fields) {
            object.putAll(fields);
        } else if (model.kind() == TypeKind.ENUM) {
            object.put("value", tree);
        } else {
            return tree;
        }
        return object;
    }

    private @Nullable Object mapped(
            Object value, ClassModel model, Type declared, Converter.Lookup member) {
        if (value instanceof Enum<?> constant) {
            return constant.name();
        }
        if (model.kind() == TypeKind.ENCODED) {
            return encoded(value);
        }
        if (model.kind() == TypeKind.OPTIONAL) {
            return value(content(value), GenericTypes.item(declared), member);
        }
        if (model.kind() == TypeKind.COLLECTION || model.kind() == TypeKind.MAP) {
            rules.sentItems(value, model, declared);
        }
        enter(value);
        Object tree =
                switch (model.kind()) {
                    case ARRAY -> array(value, GenericTypes.item(declared), member);
                    // JSON-B does not apply the format of a member to the items of a collection.
                    case COLLECTION ->
                            array(
                                    ((Collection<?>) value).toArray(),
                                    GenericTypes.item(declared),
                                    Converter.Lookup.NONE);
                    case MAP -> map((Map<?, ?>) value, declared, member);
                    case ENTRY -> entry((Map.Entry<?, ?>) value, declared, member);
                    default -> object(value, model);
                };
        ancestors.remove(ancestors.size() - 1);
        return tree;
    }

    @SuppressWarnings("ReferenceEquality") // a cycle returns to the same instance
    private void enter(Object value) {
        for (Object ancestor : ancestors) {
            if (ancestor == value) {
                throw new JsonException(
                        "it refers back to the "
                                + value.getClass().getName()
                                + " that contains it; send an id instead, or mark the member transient or @JsonbTransient");
            }
        }
        if (ancestors.size() > Json.MAX_DEPTH) {
            throw new JsonException("it is nested deeper than " + Json.MAX_DEPTH);
        }
        ancestors.add(value);
    }

    /** Returns the content of a value of the kind {@link TypeKind#OPTIONAL}. */
    public static @Nullable Object content(Object holder) {
        if (holder instanceof OptionalInt optional) {
            return optional.isPresent() ? optional.getAsInt() : null;
        }
        if (holder instanceof OptionalLong optional) {
            return optional.isPresent() ? optional.getAsLong() : null;
        }
        if (holder instanceof OptionalDouble optional) {
            return optional.isPresent() ? optional.getAsDouble() : null;
        }
        return ((Optional<?>) holder).orElse(null);
    }

    private static @Nullable Object encoded(Object value) {
        if (value instanceof Payload payload) {
            return Payloads.toFrame(payload);
        }
        if (value instanceof Value carried) {
            return Payloads.toFrame(carried.payload());
        }
        if (value instanceof Number) {
            return Scalars.of(value.toString(), BigDecimal.class);
        }
        return value instanceof Ref ref ? RefForm.of(ref) : value;
    }

    private Object array(Object array, Type item, Converter.Lookup member) {
        int length = Array.getLength(array);
        List<@Nullable Object> list = new ArrayList<>(length);
        for (int i = 0; i < length; i++) {
            try {
                list.add(
                        value(
                                array instanceof Object[] items ? items[i] : Array.get(array, i),
                                item,
                                member));
            } catch (JsonException e) {
                throw e.in(i);
            }
        }
        return list;
    }

    /** Writes an object if every key has a text form, and otherwise a list of entries. */
    private Object map(Map<?, ?> map, Type declared, Converter.Lookup member) {
        Type keyType = GenericTypes.key(declared);
        if (map.isEmpty()) {
            return rules.emptyMap(GenericTypes.raw(keyType));
        }
        List<Map.Entry<?, ?>> entries = new ArrayList<>(map.entrySet());
        List<String> names = new ArrayList<>(entries.size());
        for (Map.Entry<?, ?> entry : entries) {
            String name = name(entry.getKey(), keyType);
            if (name == null) {
                rules.checkEntryList(entry.getKey());
                return entries.stream().map(one -> entry(one, declared, member)).toList();
            }
            names.add(name);
        }
        if (entries.stream().anyMatch(entry -> entry.getKey() == null)) {
            rules.sentNullKey(declared);
        }
        Type valueType = GenericTypes.value(declared);
        Map<String, @Nullable Object> object = new LinkedHashMap<>();
        for (int i = 0; i < names.size(); i++) {
            object.put(
                    names.get(i),
                    field(names.get(i), entries.get(i).getValue(), valueType, member));
        }
        return object;
    }

    private @Nullable String name(@Nullable Object key, Type declared) {
        if (key == null || key instanceof String) {
            return String.valueOf(key);
        }
        ClassModel model = rules.model(key.getClass());
        if (model.kind() == TypeKind.OBJECT && !(key instanceof CharSequence)) {
            return null;
        }
        // JSON-B applies no date format to a key.
        Object tree =
                model.kind() == TypeKind.SCALAR && GenericTypes.isJdk(model.type())
                        ? model.scalar().write().run(key)
                        : value(key, declared, Converter.Lookup.NONE);
        return tree instanceof Map || tree instanceof List ? null : String.valueOf(tree);
    }

    private Object entry(Map.Entry<?, ?> entry, Type declared, Converter.Lookup member) {
        Map<String, @Nullable Object> object = new LinkedHashMap<>();
        object.put(
                "key",
                field("key", entry.getKey(), GenericTypes.key(declared), Converter.Lookup.NONE));
        object.put("value", field("value", entry.getValue(), GenericTypes.value(declared), member));
        return object;
    }

    private @Nullable Object object(Object value, ClassModel model) {
        String refusal = rules.refusal(model, true);
        if (refusal != null) {
            throw new JsonException(refusal);
        }
        // A member without content only causes a warning, because the rest of the value arrives.
        if (objects == 0 && model.isOpaque()) {
            throw new JsonException(PayloadProblem.opaque(model));
        }
        Map<String, @Nullable Object> object = new LinkedHashMap<>();
        for (Property property : model.written()) {
            Object content;
            try {
                content = property.get(value);
            } catch (JsonException e) {
                throw model.kind() == TypeKind.FOREIGN
                        ? new JsonException(PayloadProblem.unsupported(model))
                        : e.in(property.name());
            }
            Object tree =
                    field(property.name(), content, property.type(), property.style().converters());
            if (tree != null || property.style().nulls() || model.needsNull(property, content)) {
                object.put(property.name(), tree);
            }
        }
        return object;
    }

    private @Nullable Object field(
            String name, @Nullable Object value, Type declared, Converter.Lookup member) {
        objects++;
        try {
            return value(value, declared, member);
        } catch (JsonException e) {
            throw e.in(name);
        } finally {
            objects--;
        }
    }
}
