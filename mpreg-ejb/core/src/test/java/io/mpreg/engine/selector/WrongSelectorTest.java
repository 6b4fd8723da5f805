package io.mpreg.engine.selector;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Headers;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Ulid;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Selectors that are malformed or exceed a limit. */
class WrongSelectorTest {

    private static final Ulid ID = Ulid.parse("01ARZ3NDEKTSV4RRFFQ69G5FAV");
    private static final Headers HEADERS = Headers.ofTyped(Map.of("a", 1, "s", "x", "t", true));

    private static MpregRequestException refusal(String text) {
        MpregRequestException refusal =
                catchThrowableOfType(
                        MpregRequestException.class, () -> MessageSelector.parse("where", text));
        assertThat(refusal).as(text).isNotNull();
        assertThat(refusal.code()).isEqualTo(ErrorCode.BAD_SELECTOR);
        return refusal;
    }

    private static void refused(String text, long position, String remedy) {
        MpregRequestException refusal = refusal(text);

        assertThat(refusal.details())
                .as(text)
                .containsEntry("field", "where")
                .containsEntry("position", position);
        assertThat(refusal)
                .hasMessageStartingWith("where: at character " + position + ": ")
                .hasMessageContaining(remedy);
    }

    @Test
    void anErrorHasItsPositionAndARemedy() {
        refused("a = ", 5, "ends too early; add the name of a header, or a value");
        refused("a\n=\t1 b", 7, "b does not fit here; write AND, OR or a comparison");
        refused("a != 1", 3, "write <> or NOT");
        refused("s = 'x", 5, "the quote is not closed");
        refused("a:b = 1", 2, "put a name that has it in double quotes");
        refused("a = NULL", 5, "use IS NULL");
        refused("s > 'x'", 5, "this must be a number");
        refused("t AND a + 1", 7, "this must be a condition");
        refused("(a = 1", 7, "add ')'");
        refused("a IN (1)", 7, "a string in single quotes");
        refused("s LIKE 'x' ESCAPE 'ab'", 19, "exactly one character");
        refused("a = 9223372036854775808", 5, "fits a long or a double");
        refused("a = 1 /* one */", 7, "no comments");
        refused("s = '\ud83d'", 6, "whole characters");
    }

    @Test
    void whatTheSpecificationLacksIsRefused() {
        List.of(
                        "XPATH '//a'",
                        "XQUERY '//a'",
                        "convert_string_expressions:a = 1",
                        "hyphenated_props:a-b = 1",
                        "a % 2 = 1",
                        "s + 'x' = 'xx'",
                        "a = 1 = t",
                        "a + 1 IS NULL",
                        "'x' LIKE 'x'",
                        "s LIKE s",
                        "s IN ()",
                        "s NOT 'x'",
                        "a BETWEEN 'a' AND 'b'",
                        "a = 1e999",
                        "a = 1.5L",
                        "a = 08",
                        "1a IS NULL",
                        "5",
                        "'x'")
                .forEach(WrongSelectorTest::refusal);
        List.of(
                        "NULL", "TRUE", "FALSE", "NOT", "AND", "OR", "BETWEEN", "LIKE", "IN", "IS",
                        "ESCAPE")
                .forEach(keyword -> refusal(keyword + " = 0"));
    }

    private static void limit(int limit, IntFunction<String> selector) {
        assertThat(MessageSelector.parse("s", selector.apply(limit)).matches(ID, 0, 0, HEADERS))
                .isTrue();
        assertThat(refusal(selector.apply(limit + 1))).hasMessageContaining(" " + limit + " ");
    }

    private static String joined(int count, String format, String by) {
        return IntStream.range(0, count)
                .mapToObj(i -> String.format(format, i))
                .collect(Collectors.joining(by));
    }

    @Test
    void eachLimitAdmitsItsValueAndRefusesTheNext() {
        limit(16_384, n -> "t" + " ".repeat(n - 1));
        limit(64, n -> "(".repeat(n) + "t" + ")".repeat(n));
        limit(64, n -> "NOT ".repeat(n) + "t");
        limit(64, n -> "-".repeat(n) + "a = 1");
        limit(128, n -> "a" + " * 1".repeat(n) + " = 1");
        limit(64, n -> joined(n, "n%d IS NULL", " AND "));
        limit(1_000, n -> "s NOT IN (" + joined(n, "'%d'", ",") + ")");
        limit(32, n -> joined(n, "s NOT LIKE '%%%d%%'", " AND "));
        limit(256, n -> "s NOT LIKE '%" + "y%".repeat(n) + "'");
        limit(64, n -> "s = s" + " AND s = s".repeat(n - 1));
        limit(64, n -> "s NOT LIKE '%" + "y".repeat(n) + "%'");
    }

    @Test
    void aLongChainOfAlternativesNeedsNoDepth() {
        MessageSelector chain = MessageSelector.parse("s", "a=0 OR ".repeat(2_300) + "a=1");

        assertThat(chain.matches(ID, 0, 0, HEADERS)).isTrue();
    }

    @Test
    void anyTextIsRefusedWithItsCodeOrEvaluatesWithoutAnException() {
        String[] pieces =
                "a|s|t|m|a|s|0|1.5|'x'|TRUE|=|=|<>|<|+|-|*|/|(|)|NOT|AND|OR|IS NULL|LIKE '%'|IN ('x')|BETWEEN|'|\"|é|\0"
                        .split("\\|");
        Random random = new Random(39);
        int accepted = 0;
        for (int i = 0; i < 5_000; i++) {
            StringBuilder text = new StringBuilder();
            for (int n = random.nextInt(5); n >= 0; n--) {
                text.append(pieces[random.nextInt(pieces.length)]).append(' ');
            }
            try {
                MessageSelector.parse("s", text.toString()).matches(ID, 0, 0, HEADERS);
                accepted++;
            } catch (MpregRequestException e) {
                assertThat(e.code()).isEqualTo(ErrorCode.BAD_SELECTOR);
            }
        }
        assertThat(accepted).isBetween(200, 4_000);
    }
}
