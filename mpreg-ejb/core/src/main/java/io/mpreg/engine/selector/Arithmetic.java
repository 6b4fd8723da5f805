package io.mpreg.engine.selector;

import org.apache.activemq.artemis.selector.filter.ArithmeticExpression;
import org.apache.activemq.artemis.selector.filter.Expression;
import org.apache.activemq.artemis.selector.filter.FilterException;
import org.apache.activemq.artemis.selector.filter.Filterable;
import org.apache.activemq.artemis.selector.filter.UnaryExpression;
import org.jspecify.annotations.Nullable;

/** The operations on numbers. A result is unknown if an operand is missing, or is no number. */
final class Arithmetic {

    private Arithmetic() {}

    /** Returns an operand whose value is a number or unknown; the library would join strings. */
    static Expression number(Expression operand) {
        return message -> operand.evaluate(message) instanceof Number value ? value : null;
    }

    static Expression negate(Expression operand) {
        return UnaryExpression.createNegate(operand);
    }

    /** Applies {@code +}, {@code -}, {@code *} or {@code /}. */
    static Expression apply(Expression left, String operator, Expression right) {
        return switch (operator) {
            case "+" -> ArithmeticExpression.createPlus(number(left), number(right));
            case "-" -> ArithmeticExpression.createMinus(number(left), number(right));
            case "*" -> ArithmeticExpression.createMultiply(number(left), number(right));
            default -> message -> divide(left, right, message);
        };
    }

    /* As in Java, the quotient of whole numbers is whole. */
    private static @Nullable Object divide(Expression left, Expression right, Filterable message)
            throws FilterException {
        Object dividend = left.evaluate(message);
        Object divisor = right.evaluate(message);
        if (dividend instanceof Long a && divisor instanceof Long b) {
            return b == 0 ? null : a / b;
        }
        if (dividend instanceof Number a && divisor instanceof Number b) {
            return a.doubleValue() / b.doubleValue();
        }
        return null;
    }
}
