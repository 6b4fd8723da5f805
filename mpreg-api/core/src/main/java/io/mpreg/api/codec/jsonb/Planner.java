package io.mpreg.api.codec.jsonb;

import io.mpreg.api.codec.mapping.ClassModel;
import io.mpreg.api.codec.mapping.GenericTypes;
import io.mpreg.api.codec.mapping.TypeKind;
import io.mpreg.wire.json.JsonCursor;
import io.mpreg.wire.json.JsonWriter;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The construction of the plan for one type. A <i>plain record</i> has no JSON-B annotations, type
 * variables, sealed supertypes or further properties, and does not contain itself. Its components
 * are scalars, enums, plain records, and lists, sets and string-keyed maps of these.
 *
 * <p><b>Not</b> thread-safe.
 */
final class Planner {
    private final JsonbRules rules;
    private final Set<Class<?>> enclosing = new HashSet<>();

    private record Items(ValuePlan item, Supplier<Collection<Object>> container)
            implements ValuePlan {
        @Override
        public void write(JsonWriter out, Object value) {
            int start = out.raw('[').size();
            for (Object one : (Collection<?>) ofJdk(value)) {
                ValuePlan.require(one != null);
                item.write(out.size() > start ? out.raw(',') : out, one);
            }
            out.raw(']');
        }

        @Override
        public Object read(JsonCursor in) {
            Collection<Object> items = container.get();
            for (boolean more = in.open('[', ']'); more; more = in.hasMore(']')) {
                items.add(item.read(in));
            }
            return items;
        }
    }

    private record Entries(ValuePlan item) implements ValuePlan {
        @Override
        public void write(JsonWriter out, Object value) {
            int start = out.raw('{').size();
            for (Map.Entry<?, ?> one : ((Map<?, ?>) ofJdk(value)).entrySet()) {
                ValuePlan.require(one.getKey() != null && one.getValue() != null);
                ScalarPlans.STRING.write(out.size() > start ? out.raw(',') : out, one.getKey());
                item.write(out.raw(':'), one.getValue());
            }
            out.raw('}');
        }

        @Override
        public Object read(JsonCursor in) {
            Map<String, Object> map = new LinkedHashMap<>();
            for (boolean more = in.open('{', '}'); more; more = in.hasMore('}')) {
                map.put(in.readName(), item.read(in));
            }
            return map;
        }
    }

    private Planner(JsonbRules rules) {
        this.rules = rules;
    }

    /** Returns the plan of a type, if it has one. */
    static Optional<ValuePlan> plan(Type type, JsonbRules rules) {
        try {
            return Optional.of(new Planner(rules).of(type));
        } catch (ValuePlan.Uncovered e) {
            return Optional.empty();
        }
    }

    private ValuePlan of(Type type) {
        if (type instanceof Class<?> plain) {
            return ScalarPlans.of(plain).orElseGet(() -> ofClass(rules.model(plain)));
        }
        ValuePlan.require(type instanceof ParameterizedType);
        Class<?> raw = GenericTypes.raw(type);
        Type[] arguments = ((ParameterizedType) type).getActualTypeArguments();
        if (raw == List.class) {
            return new Items(of(arguments[0]), ArrayList::new);
        }
        if (raw == Set.class) {
            return new Items(of(arguments[0]), LinkedHashSet::new);
        }
        ValuePlan.require(raw == Map.class && arguments[0] == String.class);
        return new Entries(of(arguments[1]));
    }

    private ValuePlan ofClass(ClassModel model) {
        Class<?> type = model.type();
        ValuePlan.require(
                (type.isEnum() || (type.isRecord() && model.kind() == TypeKind.OBJECT))
                        && model.subtypes().tags().isEmpty()
                        && rules.converter(type, true) == null
                        && !AnnotationSearch.customizes(type));
        if (type.isEnum()) {
            return ScalarPlans.ofEnum(type);
        }
        ValuePlan.require(
                model.creator() != null
                        && !Iterable.class.isAssignableFrom(type)
                        && Arrays.stream(type.getMethods())
                                .noneMatch(
                                        method ->
                                                method.getName().startsWith("set")
                                                        && method.getParameterCount() == 1)
                        && enclosing.add(type));
        try {
            return new RecordPlan(model, this::of);
        } catch (IllegalAccessException closedModule) {
            throw new ValuePlan.Uncovered();
        } finally {
            enclosing.remove(type);
        }
    }

    /* An application's own collection may have an adapter. */
    private static Object ofJdk(Object container) {
        ValuePlan.require(container.getClass().getClassLoader() == null);
        return container;
    }
}
