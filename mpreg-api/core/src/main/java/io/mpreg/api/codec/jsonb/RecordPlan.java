package io.mpreg.api.codec.jsonb;

import io.mpreg.api.codec.mapping.ClassModel;
import io.mpreg.api.codec.mapping.Property;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.json.JsonCursor;
import io.mpreg.wire.json.JsonWriter;
import io.mpreg.wire.json.Scalars;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The plan of a record: the properties of its {@link ClassModel}, with encoded names and method
 * handles. <b>Threads.</b> Immutable.
 */
final class RecordPlan implements ValuePlan {
    private static final byte[] NULL = Json.write(null);

    /** A component, with its quoted name and colon, and its position in the constructor. */
    private static final class Component {
        final byte[] label;
        final MethodHandle accessor;
        final ValuePlan plan;
        final int position;

        Component(Property property, ValuePlan plan, int position) throws IllegalAccessException {
            this.label = new JsonWriter().value(property.name()).raw(':').toBytes();
            this.accessor =
                    MethodHandles.lookup()
                            .unreflect((Method) property.member())
                            .asType(MethodType.genericMethodType(1));
            this.plan = plan;
            this.position = position;
        }
    }

    private final List<String> names;
    private final Component[] components;
    private final @Nullable Object[] absent;
    private final MethodHandle constructor;

    /** Prepares a record of at most 64 components, which are its only properties. */
    RecordPlan(ClassModel model, Function<Type, ValuePlan> plans) throws IllegalAccessException {
        Constructor<?> canonical = (Constructor<?>) Objects.requireNonNull(model.creator());
        List<String> parameters = model.parameters().stream().map(Property::name).toList();
        names = model.written().stream().map(Property::name).toList();
        ValuePlan.require(
                names.size() <= Long.SIZE
                        && names.stream()
                                .sorted()
                                .toList()
                                .equals(parameters.stream().sorted().toList()));
        components = new Component[names.size()];
        for (int i = 0; i < components.length; i++) {
            Property property = model.written().get(i);
            components[i] =
                    new Component(
                            property,
                            plans.apply(property.type()),
                            parameters.indexOf(property.name()));
        }
        absent = Arrays.stream(canonical.getParameterTypes()).map(Scalars::absent).toArray();
        constructor =
                MethodHandles.lookup()
                        .unreflectConstructor(canonical)
                        .asSpreader(Object[].class, absent.length)
                        .asType(MethodType.genericMethodType(1));
    }

    @Override
    public void write(JsonWriter out, Object value) {
        int start = out.raw('{').size();
        for (Component component : components) {
            Object content = call(component.accessor, value);
            if (content != null) {
                if (out.size() > start) {
                    out.raw(',');
                }
                component.plan.write(out.raw(component.label), content);
            }
        }
        out.raw('}');
    }

    @Override
    public Object read(JsonCursor in) {
        @Nullable Object[] arguments = absent.clone();
        long seen = 0;
        int at = -1;
        for (boolean more = in.open('{', '}'); more; more = in.hasMore('}')) {
            at = find(in, at + 1);
            ValuePlan.require(at >= 0 && (seen & (1L << at)) == 0);
            seen |= 1L << at;
            Component component = components[at];
            arguments[component.position] = in.take(NULL) ? null : component.plan.read(in);
        }
        return Objects.requireNonNull(call(constructor, arguments));
    }

    /* Fields usually come in the written order, without the null ones. */
    private int find(JsonCursor in, int expected) {
        for (int i = expected; i < components.length; i++) {
            if (in.take(components[i].label)) {
                return i;
            }
        }
        return names.indexOf(in.readName());
    }

    /* The general mapping meets the same failure of the record's own code, and reports it. */
    private static @Nullable Object call(MethodHandle handle, Object argument) {
        try {
            return (Object) handle.invokeExact(argument);
        } catch (OutOfMemoryError e) {
            throw e;
        } catch (Throwable e) {
            throw new Uncovered();
        }
    }
}
