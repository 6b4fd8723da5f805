package io.mpreg.engine.selector;

import java.util.Set;
import org.apache.activemq.artemis.selector.filter.BooleanExpression;
import org.apache.activemq.artemis.selector.filter.Expression;
import org.apache.activemq.artemis.selector.filter.FilterException;
import org.apache.activemq.artemis.selector.filter.Filterable;
import org.jspecify.annotations.Nullable;

/**
 * A comparison of two values. It is unknown if either is missing, and false for values of unlike
 * types. Only numbers have an order.
 */
record Comparison(Expression left, String operator, Expression right) implements BooleanExpression {

    static final Set<String> EQUALITIES = Set.of("=", "<>");
    static final Set<String> ORDERS = Set.of("<", "<=", ">", ">=");

    @Override
    public @Nullable Object evaluate(Filterable message) throws FilterException {
        Object one = left.evaluate(message);
        Object other = one == null ? null : right.evaluate(message);
        if (one == null || other == null) {
            return null;
        }
        if (one instanceof Long a && other instanceof Long b) {
            return holds(Long.compare(a, b), 0);
        }
        if (one instanceof Number a && other instanceof Number b) {
            return holds(a.doubleValue(), b.doubleValue());
        }
        return one.getClass() == other.getClass()
                && operator.equals(one.equals(other) ? "=" : "<>");
    }

    private boolean holds(double a, double b) {
        return switch (operator) {
            case "=" -> a == b;
            case "<>" -> a != b;
            case "<" -> a < b;
            case "<=" -> a <= b;
            case ">" -> a > b;
            default -> a >= b;
        };
    }

    @Override
    public boolean matches(Filterable message) throws FilterException {
        return Boolean.TRUE.equals(evaluate(message));
    }
}
