package io.mpreg.api.codec.jsonb;

import io.mpreg.api.codec.mapping.GenericTypes;
import io.mpreg.wire.json.JsonCursor;
import io.mpreg.wire.json.JsonWriter;
import jakarta.json.bind.Jsonb;
import java.lang.reflect.Type;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The plans of an application's plain records. They give the bytes and values of Yasson with its
 * default settings, so another provider or any setting turns them off.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class RecordPlans {
    private static final int INITIAL_BYTES = 320;

    private final JsonbRules rules;
    private final boolean enabled;
    private final Map<Type, Optional<ValuePlan>> writers = new ConcurrentHashMap<>();
    private final Map<Type, Optional<ValuePlan>> readers = new ConcurrentHashMap<>();

    RecordPlans(JsonbRules rules, Jsonb provider) {
        this.rules = rules;
        this.enabled =
                rules.areDefault()
                        && provider.getClass().getName().startsWith("org.eclipse.yasson.");
    }

    /** Returns the JSON of a value, or null if no plan covers it. */
    byte @Nullable [] write(Object value) {
        Optional<ValuePlan> plan =
                enabled && value instanceof Record ? writer(value.getClass()) : Optional.empty();
        if (plan.isEmpty()) {
            return null;
        }
        try {
            JsonWriter out = new JsonWriter(INITIAL_BYTES);
            plan.get().write(out, value);
            return out.toBytes();
        } catch (RuntimeException uncovered) {
            return null;
        }
    }

    /** Returns the value of a text, or null if no plan covers it. */
    @Nullable Object read(byte[] utf8, Type type) {
        Optional<ValuePlan> plan =
                enabled ? reader(GenericTypes.canonical(type)) : Optional.empty();
        if (plan.isEmpty()) {
            return null;
        }
        try {
            JsonCursor in = new JsonCursor(utf8);
            Object value = plan.get().read(in);
            in.readEnd();
            return value;
        } catch (RuntimeException uncovered) {
            return null;
        }
    }

    private Optional<ValuePlan> writer(Class<?> type) {
        Optional<ValuePlan> plan = writers.get(type);
        if (plan == null) {
            plan = reader(type);
            if (plan.isPresent()) {
                rules.sent(rules.model(type));
            }
            writers.put(type, plan);
        }
        return plan;
    }

    private Optional<ValuePlan> reader(Type type) {
        Optional<ValuePlan> plan = readers.get(type);
        if (plan == null) {
            plan = Planner.plan(type, rules);
            readers.put(type, plan);
        }
        return plan;
    }
}
