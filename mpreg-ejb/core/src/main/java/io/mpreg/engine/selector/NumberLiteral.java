package io.mpreg.engine.selector;

import static org.apache.activemq.artemis.selector.strict.StrictParserConstants.DECIMAL_LITERAL;
import static org.apache.activemq.artemis.selector.strict.StrictParserConstants.FLOATING_POINT_LITERAL;
import static org.apache.activemq.artemis.selector.strict.StrictParserConstants.HEX_LITERAL;
import static org.apache.activemq.artemis.selector.strict.StrictParserConstants.OCTAL_LITERAL;

import io.mpreg.engine.selector.SelectorTokens.Word;
import java.util.Locale;
import java.util.Set;

/** The numbers of a selector, which are written as in Java and become a long or a double. */
final class NumberLiteral {

    private static final Set<Integer> KINDS =
            Set.of(DECIMAL_LITERAL, HEX_LITERAL, OCTAL_LITERAL, FLOATING_POINT_LITERAL);

    private NumberLiteral() {}

    static boolean isNext(SelectorTokens tokens) {
        return KINDS.contains(tokens.peek().kind());
    }

    /**
     * Reads the next number.
     *
     * @param sign a minus that stood before it, without which the least long is out of range
     */
    static Object read(SelectorTokens tokens, String sign) {
        Word digits = tokens.take();
        // The lexer takes most suffixes for names.
        boolean suffix =
                tokens.peek().start() == digits.end() && tokens.peek().text().matches("(?i)[ldf]");
        String text =
                (sign + digits.text() + (suffix ? tokens.take().text() : ""))
                        .toLowerCase(Locale.ROOT);
        boolean whole =
                digits.kind() == HEX_LITERAL
                        || (digits.kind() != FLOATING_POINT_LITERAL && !text.matches(".*[df]"));
        try {
            if (whole) {
                return Long.decode(text.replaceFirst("l$", ""));
            }
            double value = text.endsWith("f") ? Float.parseFloat(text) : Double.parseDouble(text);
            if (Double.isFinite(value)) {
                return value;
            }
        } catch (NumberFormatException e) {
            throw outOfRange(tokens, digits);
        }
        throw outOfRange(tokens, digits);
    }

    private static RuntimeException outOfRange(SelectorTokens tokens, Word digits) {
        return tokens.error(digits.start(), "write a number that fits a long or a double");
    }
}
