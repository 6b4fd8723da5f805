package io.mpreg.engine.selector;

import static org.apache.activemq.artemis.selector.strict.StrictParserConstants.AND;
import static org.apache.activemq.artemis.selector.strict.StrictParserConstants.BETWEEN;
import static org.apache.activemq.artemis.selector.strict.StrictParserConstants.EOF;
import static org.apache.activemq.artemis.selector.strict.StrictParserConstants.ESCAPE;
import static org.apache.activemq.artemis.selector.strict.StrictParserConstants.FALSE;
import static org.apache.activemq.artemis.selector.strict.StrictParserConstants.ID;
import static org.apache.activemq.artemis.selector.strict.StrictParserConstants.IN;
import static org.apache.activemq.artemis.selector.strict.StrictParserConstants.IS;
import static org.apache.activemq.artemis.selector.strict.StrictParserConstants.LIKE;
import static org.apache.activemq.artemis.selector.strict.StrictParserConstants.NOT;
import static org.apache.activemq.artemis.selector.strict.StrictParserConstants.NULL;
import static org.apache.activemq.artemis.selector.strict.StrictParserConstants.OR;
import static org.apache.activemq.artemis.selector.strict.StrictParserConstants.QUOTED_ID;
import static org.apache.activemq.artemis.selector.strict.StrictParserConstants.STRING_LITERAL;
import static org.apache.activemq.artemis.selector.strict.StrictParserConstants.TRUE;
import static org.apache.activemq.artemis.selector.strict.StrictParserConstants.XPATH;
import static org.apache.activemq.artemis.selector.strict.StrictParserConstants.XQUERY;

import io.mpreg.api.Headers;
import io.mpreg.api.spi.Advice;
import io.mpreg.engine.selector.SelectorTokens.Word;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.activemq.artemis.selector.filter.BooleanExpression;
import org.apache.activemq.artemis.selector.filter.ConstantExpression;
import org.apache.activemq.artemis.selector.filter.Expression;
import org.apache.activemq.artemis.selector.filter.LogicExpression;
import org.apache.activemq.artemis.selector.filter.PropertyExpression;
import org.apache.activemq.artemis.selector.filter.UnaryExpression;
import org.jspecify.annotations.Nullable;

/**
 * The grammar of selectors, with the limits that bound the cost of one. From the weakest binding to
 * the strongest: {@code OR}, {@code AND}, {@code NOT}, predicates, sums, products, signs.
 *
 * <p>Selectors are stored with subscriptions and bindings, so no limit may ever be lowered.
 *
 * <p><b>Threads.</b> Not thread-safe; one instance parses one text.
 */
final class SelectorGrammar {

    private static final int MAX_DEPTH = 64;
    private static final int MAX_CALCULATIONS = 128;
    private static final int MAX_NAMES = 64;
    private static final int MAX_LISTED = 1_000;
    private static final int MAX_SEARCHES = 32;
    private static final int MAX_SEARCHED_PARTS = 256;
    private static final int MAX_HEADER_PAIRS = 64;

    /** The type of a term, as far as the text tells it. */
    private enum Type {
        HEADER("the name of a header"),
        CONDITION("a condition, such as amount > 100"),
        NUMBER("a number"),
        STRING("a string");

        final String description;

        Type(String description) {
            this.description = description;
        }
    }

    /** An expression, the index at which its text starts, and a value that it needs to be true. */
    private record Term(
            Expression expression, Type type, int start, @Nullable RequiredValue required) {
        Term(Expression expression, Type type, int start) {
            this(expression, type, start, null);
        }

        boolean isValue() {
            return type == Type.NUMBER || type == Type.STRING;
        }
    }

    private final SelectorTokens tokens;
    private final Map<String, Integer> slots = new HashMap<>();
    private @Nullable RequiredValue required;
    private int depth;
    private int calculations;
    private int searches;
    private int searchedParts;
    private int headerPairs;

    SelectorGrammar(SelectorTokens tokens) {
        this.tokens = tokens;
    }

    /** Parses the whole text. */
    BooleanExpression selector() {
        Term all = or();
        tokens.expect(EOF, "AND, OR or a comparison");
        required = all.required;
        return condition(all);
    }

    /** Returns a value that the parsed text needs to be true, if there is one. */
    Optional<RequiredValue> required() {
        return Optional.ofNullable(required);
    }

    /** Returns a number from 0 for each name that the parsed text has. */
    Map<String, Integer> slots() {
        return Map.copyOf(slots);
    }

    private Term or() {
        Term first = and();
        if (tokens.peek().kind() != OR) {
            return first;
        }
        BooleanExpression any = condition(first);
        while (tokens.skip(OR)) {
            any = LogicExpression.createOR(any, condition(and()));
        }
        return new Term(any, Type.CONDITION, first.start);
    }

    private Term and() {
        Term first = not();
        if (tokens.peek().kind() != AND) {
            return first;
        }
        BooleanExpression all = condition(first);
        RequiredValue needed = first.required;
        while (tokens.skip(AND)) {
            Term next = not();
            all = LogicExpression.createAND(all, condition(next));
            needed = needed != null ? needed : next.required;
        }
        return new Term(all, Type.CONDITION, first.start, needed);
    }

    private Term not() {
        int start = tokens.peek().start();
        if (!tokens.skip(NOT)) {
            return predicate();
        }
        BooleanExpression operand = condition(nested(this::not));
        return new Term(UnaryExpression.createNOT(operand), Type.CONDITION, start);
    }

    private Term predicate() {
        Term left = sum();
        String sign = tokens.peek().text();
        Expression predicate;
        RequiredValue needed = null;
        if (Comparison.EQUALITIES.contains(sign) && tokens.skip(sign)) {
            Term right = sum();
            predicate = equality(left, sign, right);
            if (sign.equals("=")) {
                needed = left.type == Type.HEADER ? equalTo(left, right) : equalTo(right, left);
            }
        } else if (Comparison.ORDERS.contains(sign) && tokens.skip(sign)) {
            predicate = new Comparison(number(left), sign, number(sum()));
        } else if (tokens.skip(IS)) {
            predicate = isNull(header(left));
        } else {
            boolean not = tokens.skip(NOT);
            if (tokens.skip(BETWEEN)) {
                predicate = between(number(left), not);
            } else if (tokens.skip(IN)) {
                PropertyExpression header = header(left);
                List<Object> listed = list();
                predicate = UnaryExpression.createInExpression(header, listed, not);
                needed = not ? null : RequiredValue.of(header.getName(), listed);
            } else if (tokens.skip(LIKE)) {
                predicate = like(header(left), not);
            } else if (not) {
                throw tokens.expected("BETWEEN, IN or LIKE");
            } else {
                return left;
            }
        }
        return new Term(predicate, Type.CONDITION, left.start, needed);
    }

    private static @Nullable RequiredValue equalTo(Term name, Term value) {
        return name.expression instanceof PropertyExpression header
                        && value.expression instanceof ConstantExpression constant
                ? RequiredValue.of(header.getName(), List.of(constant.getValue()))
                : null;
    }

    /* TRUE = 0 is refused, because it takes a keyword for a name. */
    private Expression equality(Term left, String sign, Term right) {
        if (left.type == Type.HEADER && right.type == Type.HEADER) {
            // Every other comparison ends with a value of the selector's own text.
            checkLimit(++headerPairs, MAX_HEADER_PAIRS, "= and <> between two headers");
        }
        if (left.type != right.type && Stream.of(left, right).allMatch(Term::isValue)) {
            Advice.warn(
                    "a selector compares a number with a string, which is never true; remove the quotes around a number, and put a name with a hyphen in double quotes");
        }
        return new Comparison(
                right.type == Type.CONDITION ? typed(left, Type.CONDITION) : left.expression,
                sign,
                left.type == Type.CONDITION ? typed(right, Type.CONDITION) : right.expression);
    }

    private Expression isNull(Expression header) {
        boolean not = tokens.skip(NOT);
        tokens.expect(NULL, "NULL");
        return message -> (header.evaluate(message) == null) != not;
    }

    private Expression between(Expression value, boolean not) {
        Expression low = number(sum());
        tokens.expect(AND, "AND and the upper bound");
        Expression high = number(sum());
        return not
                ? LogicExpression.createOR(
                        new Comparison(value, "<", low), new Comparison(value, ">", high))
                : LogicExpression.createAND(
                        new Comparison(value, ">=", low), new Comparison(value, "<=", high));
    }

    private List<Object> list() {
        List<Object> listed = new ArrayList<>();
        tokens.expect("(");
        do {
            checkLimit(listed.size() + 1, MAX_LISTED, "strings in one IN");
            listed.add(string().unquoted());
        } while (tokens.skip(","));
        tokens.expect(")");
        return listed;
    }

    private Expression like(Expression header, boolean not) {
        Word text = string();
        int escape = tokens.skip(ESCAPE) ? escape(string()) : LikePattern.NO_ESCAPE;
        LikePattern pattern;
        try {
            pattern = LikePattern.of(text.unquoted(), escape);
        } catch (IllegalArgumentException e) {
            throw tokens.error(text.start(), String.valueOf(e.getMessage()));
        }
        if (pattern.innerParts() > 0) {
            checkLimit(++searches, MAX_SEARCHES, "LIKE patterns with text between two %");
            searchedParts += pattern.innerParts();
            checkLimit(searchedParts, MAX_SEARCHED_PARTS, "texts between two %");
        }
        return message -> {
            Object value = header.evaluate(message);
            return value == null ? null : (value instanceof String s && pattern.matches(s)) != not;
        };
    }

    private int escape(Word word) {
        int[] characters = word.unquoted().codePoints().toArray();
        if (characters.length != 1) {
            throw tokens.error(word.start(), "write exactly one character after ESCAPE");
        }
        return characters[0];
    }

    private Word string() {
        return tokens.expect(STRING_LITERAL, "a string in single quotes");
    }

    private Term sum() {
        return chain("+", "-", this::product);
    }

    private Term product() {
        return chain("*", "/", this::signed);
    }

    private Term chain(String one, String other, Supplier<Term> operand) {
        Term left = operand.get();
        while (tokens.peek().text().equals(one) || tokens.peek().text().equals(other)) {
            checkLimit(++calculations, MAX_CALCULATIONS, "arithmetic operations");
            String sign = tokens.take().text();
            Expression result = Arithmetic.apply(number(left), sign, number(operand.get()));
            left = new Term(result, Type.NUMBER, left.start);
        }
        return left;
    }

    private Term signed() {
        int start = tokens.peek().start();
        boolean minus = tokens.skip("-");
        if (!minus && !tokens.skip("+") && !NumberLiteral.isNext(tokens)) {
            return primary();
        }
        if (NumberLiteral.isNext(tokens)) {
            Object value = NumberLiteral.read(tokens, minus ? "-" : "");
            return new Term(new ConstantExpression(value), Type.NUMBER, start);
        }
        Expression operand = number(nested(this::signed));
        return new Term(
                minus ? Arithmetic.negate(operand) : Arithmetic.number(operand),
                Type.NUMBER,
                start);
    }

    private Term primary() {
        if (tokens.skip("(")) {
            Term inner = nested(this::or);
            tokens.expect(")");
            return inner;
        }
        Word word = tokens.peek();
        Term term =
                switch (word.kind()) {
                    case ID, XPATH, XQUERY -> name(word.text());
                    case QUOTED_ID -> name(word.unquoted());
                    case STRING_LITERAL -> constant(word.unquoted(), Type.STRING);
                    case TRUE, FALSE -> constant(word.kind() == TRUE, Type.CONDITION);
                    case NULL -> throw tokens.expected("a value, or use IS NULL");
                    default -> throw tokens.expected("the name of a header, or a value");
                };
        tokens.take();
        return term;
    }

    private Term name(String given) {
        // A sender can set a header of that name, but not the principal.
        String name = given.equals("JMSXUserID") ? Headers.PRINCIPAL : given;
        ForeignSelectors.checkName(name);
        slots.putIfAbsent(name, slots.size());
        checkLimit(slots.size(), MAX_NAMES, "different names");
        return new Term(new PropertyExpression(name), Type.HEADER, tokens.peek().start());
    }

    private Term constant(Object value, Type type) {
        return new Term(new ConstantExpression(value), type, tokens.peek().start());
    }

    private Term nested(Supplier<Term> inner) {
        checkLimit(++depth, MAX_DEPTH, "levels of parentheses, NOT and signs");
        Term term = inner.get();
        depth--;
        return term;
    }

    private BooleanExpression condition(Term term) {
        Expression checked = typed(term, Type.CONDITION);
        return checked instanceof BooleanExpression condition
                ? condition
                : UnaryExpression.createBooleanCast(checked);
    }

    private Expression number(Term term) {
        return typed(term, Type.NUMBER);
    }

    private PropertyExpression header(Term term) {
        if (term.expression instanceof PropertyExpression header) {
            return header;
        }
        throw tokens.error(
                term.start,
                "this must be "
                        + Type.HEADER.description
                        + (term.type == Type.NUMBER
                                ? "; put one with a hyphen in double quotes"
                                : ""));
    }

    /* A header may have any type. */
    private Expression typed(Term term, Type wanted) {
        if (term.type != wanted && term.type != Type.HEADER) {
            throw mistyped(term, wanted);
        }
        return term.expression;
    }

    private RuntimeException mistyped(Term term, Type wanted) {
        return tokens.error(term.start, "this must be " + wanted.description);
    }

    private void checkLimit(int count, int limit, String things) {
        if (count > limit) {
            throw tokens.error(
                    tokens.peek().start(),
                    "there are more than " + limit + " " + things + "; simplify the selector");
        }
    }
}
