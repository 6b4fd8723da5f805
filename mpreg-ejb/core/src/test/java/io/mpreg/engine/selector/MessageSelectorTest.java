package io.mpreg.engine.selector;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Headers;
import io.mpreg.api.Ulid;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The rules of section 3.8.1 of Jakarta Messaging 3.1. */
class MessageSelectorTest {

    private static final Ulid ID = Ulid.parse("01ARZ3NDEKTSV4RRFFQ69G5FAV");
    private static final Headers HEADERS =
            Headers.ofTyped(
                            Map.of(
                                    "b", (byte) 7, "s", (short) 7, "i", 7, "l", 7L, "f", 7f, "d",
                                    7d, "text", "7", "yes", true, "no", false, "color", "blue"))
                    .withTyped("big", Long.MAX_VALUE)
                    .withTyped("least", Long.MIN_VALUE)
                    .withTyped("tenth", 0.1f)
                    .withTyped("nan", Double.NaN)
                    .withTyped("zero", -0.0)
                    .with("quote", "it's")
                    .with("a.b-c\"", "x")
                    .with("größe", "groß")
                    .with("xpath", "x");

    private static boolean matches(String selector, int priority, Headers headers) {
        return MessageSelector.parse("selector", selector).matches(ID, 1_000, priority, headers);
    }

    /* Only an unknown condition is true in neither form. */
    private static char truth(String condition) {
        return matches(condition, 0, HEADERS)
                ? 'T'
                : matches("NOT (" + condition + ")", 0, HEADERS) ? 'F' : 'U';
    }

    private static void are(char truth, String... conditions) {
        for (String condition : conditions) {
            assertThat(truth(condition)).as(condition).isEqualTo(truth);
        }
    }

    @Test
    void logicHasThreeValues() {
        List<String> operands = List.of("i = 7", "i = 8", "missing = 1");
        StringBuilder and = new StringBuilder();
        StringBuilder or = new StringBuilder();
        StringBuilder not = new StringBuilder();
        for (String left : operands) {
            not.append(truth("NOT " + left));
            for (String right : operands) {
                and.append(truth(left + " AND " + right));
                or.append(truth(left + " OR " + right));
            }
        }

        assertThat(and).hasToString("TFU" + "FFF" + "UFU");
        assertThat(or).hasToString("TTT" + "TFU" + "TUU");
        assertThat(not).hasToString("FTU");
    }

    @Test
    void whatUsesAMissingHeaderIsUnknown() {
        are('U', "missing", "missing = other", "1 = missing", "1 <> missing", "missing <> 'a'");
        are('U', "i < missing", "missing + 1 > 0", "-missing < 0", "i / missing = 1");
        are('U', "missing IN ('a')", "missing NOT IN ('a')", "missing BETWEEN 1 AND 2");
        are('U', "missing LIKE '%'", "missing NOT LIKE 'a'", "missing NOT BETWEEN 1 AND 2");
        are('T', "missing IS NULL", "i IS NOT NULL", "missing is null and i is not null");
        are('F', "missing IS NOT NULL", "i IS NULL");
    }

    @Test
    void notBindsWeakerThanAComparisonAndStrongerThanAnd() {
        are('T', "NOT color = 'red'", "NOT i > 7 AND yes", "yes OR yes AND no", "NOT NOT yes");
        are('T', "NOT color LIKE 'r%'", "NOT missing IS NOT NULL", "NOT i BETWEEN 1 AND 2 AND yes");
        are('F', "NOT no AND no", "(yes OR yes) AND no");
        are('T', "1 + 2 * 3 = i", "(1 + 2) * 3 = 9", "10 - 2 - 1 = i", "i--1 = 8", "i---1 = 6");
    }

    @Test
    void numbersOfAllTypesArePromoted() {
        List<String> sevens = List.of("b", "s", "i", "l", "f", "d", "7", "7.0");
        for (String one : sevens) {
            for (String other : sevens) {
                are('T', one + " = " + other, one + " >= " + other, "-" + one + " < +" + other);
                are('T', one + " * " + other + " = 49", one + " - " + other + " = 0");
                are('F', one + " <> " + other, one + " > " + other, one + " < " + other);
            }
        }
        are('T', "i / 2 = 3", "i / 2.0 = 3.5", "d / 2 = 3.5", "d / 0 > big", "i * 2000000000 > 0");
        are('T', "big > big - 1", "big - 1 <> big", "big + 1 = least", "zero = 0", "nan <> nan");
        are('F', "nan > 0", "nan <= 0", "nan = nan", "tenth = 0.1");
        are('U', "i / 0 = 0");
    }

    @Test
    void literalsAreThoseOfJava() {
        are('T', "i = 07", "010 = 8", "0x1F = 31", "0x1fL = 31", "i = 7L", "0L = 0", "i = +7");
        are('T', "i = 7.", "i = .7e1", "i = 70E-1", "i = 7D", "i = 7f", "tenth = 0.1F");
        are('T', "least = -9223372036854775808", "big = 9223372036854775807", "-57.9E2 = -5790");
        are('T', "quote = 'it''s'", "TRUE", "yes = true", "no <> TRUE", "(i = 7) = yes");
        are('F', "FALSE", "color = 'Blue'", "color = ''");
    }

    @Test
    void valuesOfUnlikeTypesAreNeitherEqualNorUnequal() {
        are('F', "text = 7", "text <> 7", "text > 1", "i = '7'", "i <> 'a'", "yes = 'true'");
        are('F', "text", "i LIKE '7'", "text < color", "text <= text", "yes > no");
        are('U', "text + 1 = 8", "text + text = '77'", "-text = -7", "+text = '7'", "yes * 1 = 1");
        are('T', "text + 1 = 8 OR yes");
    }

    @Test
    void rangesIncludeTheirBoundsAndListsHoldStrings() {
        are('T', "i BETWEEN 7 AND 7", "i NOT BETWEEN 8 AND 9", "i + 1 BETWEEN d AND 2 * 4 AND yes");
        are('F', "i BETWEEN 8 AND 6", "i NOT BETWEEN 6.5 AND 7");
        are('T', "color IN ('red', 'blue')", "color NOT IN ('a', 'b', 'c', 'd', 'e', 'f')");
        are('F', "color IN ('red')", "color NOT IN ('blue')");
    }

    @Test
    void namesAreThoseOfJavaOrQuoted() {
        are('T', "größe = 'groß'", "\"a.b-c\"\"\" = 'x'", "$a IS NULL", "£ IS NULL", "xpath = 'x'");
        are('T', "COLOR IS NULL", "\"not\" IS NULL", "\ti\r\n=\f7\n");
    }

    private static boolean like(String text, String pattern) {
        return matches("v LIKE " + pattern, 0, Headers.of("v", text));
    }

    @Test
    void likeHasTwoWildcardsThatCanBeEscaped() {
        assertThat(like("12993", "'12%3'")).isTrue();
        assertThat(like("1234", "'12%3'")).isFalse();
        assertThat(like("lose", "'l_se'")).isTrue();
        assertThat(like("loose", "'l_se'")).isFalse();
        assertThat(like("_foo", "'\\_%' ESCAPE '\\'")).isTrue();
        assertThat(like("bar", "'\\_%' ESCAPE '\\'")).isFalse();
        assertThat(like("5%!", "'5!%!!' ESCAPE '!'")).isTrue();
        assertThat(like("50!", "'5!%!!' ESCAPE '!'")).isFalse();
        assertThat(like("!a!", "'!a!' ESCAPE '!'")).isTrue();
        assertThat(like("a\nb", "'a_b'")).isTrue();
        assertThat(like("abc", "'a.*'")).isFalse();
        assertThat(like("x" + "ab".repeat(32), "'%" + "ab".repeat(32) + "%'")).isTrue();
        are('T', "color NOT LIKE 'r%'");
    }

    @Test
    void likeAgreesWithARegularExpression() {
        Random random = new Random(39);
        int matched = 0;
        for (int i = 0; i < 10_000; i++) {
            String pattern = pick(random, "a", "b", "😀", "_", "%", "%");
            String text = pick(random, "a", "b", "😀");
            boolean expected = Pattern.matches(pattern.replace("_", ".").replace("%", ".*"), text);

            assertThat(LikePattern.of(pattern, LikePattern.NO_ESCAPE).matches(text))
                    .as("%s LIKE %s", text, pattern)
                    .isEqualTo(expected);
            matched += expected ? 1 : 0;
        }
        assertThat(matched).isBetween(1_000, 9_000);
    }

    private static String pick(Random random, String... pieces) {
        StringBuilder text = new StringBuilder();
        for (int i = random.nextInt(8); i > 0; i--) {
            text.append(pieces[random.nextInt(pieces.length)]);
        }
        return text.toString();
    }

    /* A matcher that backtracks would not end. */
    @Test
    void likeWithManyWildcardsEndsOnTheLongestHeader() {
        assertThat(like("a".repeat(128 << 10), "'" + "%a".repeat(255) + "%b%'")).isFalse();
    }

    @Test
    void theFieldsOfAMessageStandInForItsMissingHeaders() {
        Headers plain = Headers.of(Headers.CORRELATION_ID, "c");
        Headers own =
                plain.withTyped("JMSTimestamp", 5L)
                        .withTyped("JMSPriority", 1)
                        .with("JMSDeliveryMode", "NON_PERSISTENT")
                        .with("JMSType", "car");

        assertThat(
                        List.of(
                                "JMSMessageID = 'ID:" + ID + "'",
                                "JMSCorrelationID = 'c'",
                                "JMSTimestamp = 1000",
                                "JMSPriority = 6",
                                "JMSDeliveryMode = 'PERSISTENT'",
                                "JMSType IS NULL"))
                .allMatch(selector -> matches(selector, 2, plain));
        assertThat(
                        List.of(
                                "JMSCorrelationID IS NULL",
                                "JMSTimestamp = 5",
                                "JMSPriority = 1",
                                "JMSDeliveryMode = 'NON_PERSISTENT'",
                                "JMSType = 'car'"))
                .allMatch(selector -> matches(selector, 2, own));
        assertThat(matches("JMSCorrelationID = 'j'", 0, own.with("JMSCorrelationID", "j")))
                .isTrue();
        assertThat(matches("JMSPriority = 9", Integer.MAX_VALUE, plain)).isTrue();
        assertThat(matches("JMSPriority = 0", -5, plain)).isTrue();
    }

    @Test
    void aBlankSelectorMatchesAllAndOthersAreEqualByText() {
        MessageSelector one = MessageSelector.parse("one", " a = 1 ");

        assertThat(MessageSelector.parse("s", " \n").isAll()).isTrue();
        assertThat(MessageSelector.parse("s", Optional.empty()).optionalText()).isEmpty();
        assertThat(MessageSelector.ALL.matches(ID, 0, 0, Headers.NONE)).isTrue();
        assertThat(one.optionalText()).contains("a = 1");
        assertThat(one)
                .isEqualTo(MessageSelector.parse("other", "a = 1"))
                .hasSameHashCodeAs(MessageSelector.parse("other", "a = 1"))
                .isNotEqualTo(MessageSelector.parse("one", "a = 2"));
    }

    @Test
    void likeTellsCharactersApartThatDifferInOneBit() {
        for (int bit = 0; bit <= 20; bit++) {
            String other = Character.toString('a' ^ (1 << bit));
            assertThat(LikePattern.of("%a%", LikePattern.NO_ESCAPE).matches(other)).isFalse();
            assertThat(
                            LikePattern.of("%" + other + "_%", LikePattern.NO_ESCAPE)
                                    .matches(other + other))
                    .isTrue();
        }
    }

    @Test
    void theUserIdIsThePrincipalAndNoHeaderThatASenderCanSet() {
        Headers forged = Headers.of("JMSXUserID", "root").with(Headers.PRINCIPAL, "ann");

        assertThat(matches("JMSXUserID = 'root'", 0, forged)).isFalse();
        assertThat(matches("JMSXUserID = 'ann'", 0, forged)).isTrue();
        assertThat(MessageSelector.parse("s", "JMSXUserID = 'ann'").names(Headers.PRINCIPAL))
                .isTrue();
    }
}
