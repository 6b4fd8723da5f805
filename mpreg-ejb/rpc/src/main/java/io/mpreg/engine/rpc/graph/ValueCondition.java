package io.mpreg.engine.rpc.graph;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.rpc.EventDependency.Condition;
import io.mpreg.api.rpc.EventDependency.Operator;
import io.mpreg.engine.gate.ClientContext;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A validated condition on the value of an event.
 *
 * @param field the path of the compared value
 * @param operator the comparison
 * @param operand the JSON tree to compare with
 */
public record ValueCondition(ValuePath field, Operator operator, @Nullable Object operand) {

    /**
     * Validates a condition.
     *
     * @param where its position in the request, for error messages
     * @param caller encodes the operand
     */
    static ValueCondition of(
            String where, ValuePath field, Condition condition, ClientContext caller) {
        Operator operator = condition.operator();
        Object operand = tree(where, condition.operand(), caller);
        boolean fits =
                switch (operator) {
                    case EQUALS -> true;
                    case EXISTS -> operand == null || operand instanceof Boolean;
                    case GREATER, LESS -> operand instanceof Number || operand instanceof String;
                };
        if (!fits) {
            throw MpregRequestException.field(
                    where,
                    operator
                            + (operator == Operator.EXISTS
                                    ? " takes true or false"
                                    : " takes a number or a string"));
        }
        return new ValueCondition(field, operator, operand);
    }

    private static @Nullable Object tree(
            String where, @Nullable Object operand, ClientContext caller) {
        try {
            return operand == null ? null : new LazyJson(caller.encode(operand)).tree();
        } catch (ValuePath.Missing e) {
            throw MpregRequestException.field(where, String.valueOf(e.getMessage()));
        }
    }

    /** Returns whether a value meets the condition. */
    public boolean holds(LazyJson value) {
        Object found;
        try {
            found = field.in(value.tree());
        } catch (ValuePath.Missing e) {
            return operator == Operator.EXISTS && Boolean.FALSE.equals(operand);
        }
        return switch (operator) {
            case EXISTS -> !Boolean.FALSE.equals(operand);
            case EQUALS -> same(found, operand);
            case GREATER -> compare(found, operand) > 0;
            case LESS -> compare(found, operand) < 0;
        };
    }

    /** Compares two numbers or two strings; returns 0 for any other pair. */
    private static int compare(@Nullable Object found, @Nullable Object operand) {
        if (found instanceof Number one && operand instanceof Number other) {
            return decimal(one).compareTo(decimal(other));
        }
        return found instanceof String one && operand instanceof String other
                ? one.compareTo(other)
                : 0;
    }

    private static boolean same(@Nullable Object found, @Nullable Object operand) {
        if (found instanceof Number one && operand instanceof Number other) {
            return decimal(one).compareTo(decimal(other)) == 0;
        }
        if (found instanceof List<?> one && operand instanceof List<?> other) {
            if (one.size() != other.size()) {
                return false;
            }
            for (int i = 0; i < one.size(); i++) {
                if (!same(one.get(i), other.get(i))) {
                    return false;
                }
            }
            return true;
        }
        if (found instanceof Map<?, ?> one && operand instanceof Map<?, ?> other) {
            // One codec leaves out a field that is null, and another writes it.
            return Stream.concat(one.keySet().stream(), other.keySet().stream())
                    .allMatch(key -> same(one.get(key), other.get(key)));
        }
        return Objects.equals(found, operand);
    }

    private static BigDecimal decimal(Number number) {
        return new BigDecimal(number.toString());
    }
}
