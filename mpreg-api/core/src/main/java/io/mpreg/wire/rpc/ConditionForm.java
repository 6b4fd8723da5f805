package io.mpreg.wire.rpc;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.rpc.EventDependency.Condition;
import io.mpreg.api.rpc.EventDependency.Operator;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The conditions of an event as JSON: an object such as {@code {"field": "total", "greater": 4,
 * "less": 6}}, or a list of such objects. All of them must hold.
 *
 * <p><b>Threads.</b> Stateless.
 */
final class ConditionForm {

    private static final String FIELD = "field";

    private ConditionForm() {}

    /**
     * Writes one or more conditions as JSON.
     *
     * @param value converts an operand to JSON
     */
    static Object of(List<Condition> conditions, Function<@Nullable Object, Object> value) {
        List<Map<String, @Nullable Object>> objects =
                conditions.stream().map(condition -> object(condition, value)).toList();
        return objects.size() == 1 ? objects.get(0) : objects;
    }

    private static Map<String, @Nullable Object> object(
            Condition condition, Function<@Nullable Object, Object> value) {
        Map<String, @Nullable Object> object = new LinkedHashMap<>();
        if (!condition.field().isEmpty()) {
            object.put(FIELD, condition.field());
        }
        object.put(name(condition.operator()), value.apply(condition.operand()));
        return object;
    }

    /**
     * Reads conditions from JSON; null means no conditions.
     *
     * @param place the name of the JSON field, for error messages
     * @throws MpregRequestException if the JSON contains anything other than conditions
     */
    static List<Condition> read(String place, @Nullable Object json) {
        if (json == null) {
            return List.of();
        }
        List<Condition> conditions = new ArrayList<>();
        if (json instanceof List<?> list) {
            for (int i = 0; i < list.size(); i++) {
                read(place + "[" + i + "]", list.get(i), conditions);
            }
        } else {
            read(place, json, conditions);
        }
        return conditions;
    }

    private static void read(String place, @Nullable Object json, List<Condition> conditions) {
        if (!(json instanceof Map<?, ?> object)) {
            throw MpregRequestException.field(place, "it must be an object or a list of objects");
        }
        Object field = object.get(FIELD);
        if (field != null && !(field instanceof String)) {
            throw MpregRequestException.field(place + "." + FIELD, "it must be a string");
        }
        int before = conditions.size();
        object.forEach(
                (name, operand) -> {
                    if (!FIELD.equals(name)) {
                        Operator operator = operator(place, String.valueOf(name));
                        conditions.add(
                                new Condition(
                                        field == null ? "" : (String) field, operator, operand));
                    }
                });
        if (conditions.size() == before) {
            throw MpregRequestException.field(place, "it needs one of " + names());
        }
    }

    private static Operator operator(String place, String name) {
        for (Operator operator : Operator.values()) {
            if (name(operator).equals(name)) {
                return operator;
            }
        }
        throw MpregRequestException.field(
                place + "." + name, "a condition has only field, " + names());
    }

    private static String names() {
        return String.join(
                ", ", List.of(Operator.values()).stream().map(ConditionForm::name).toList());
    }

    private static String name(Operator operator) {
        return operator.name().toLowerCase(Locale.ROOT);
    }
}
