package io.mpreg.wire.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;

/** An id with a line break cannot forge a log line. */
class OneLineInTheLogTest {

    @Test
    void anOrdinaryTextIsPrintedAsItIs() {
        assertThat(LogText.of("Bestellungen Köln 漢字 \\ 'a'"))
                .isEqualTo("Bestellungen Köln 漢字 \\ 'a'");
        assertThat(LogText.of(42)).isEqualTo("42");
        assertThat(LogText.of((Object) null)).isEqualTo("null");
    }

    @Test
    void whatWouldMoveTheCursorIsEscaped() {
        assertThat(LogText.of("a\r\n[ERROR]\tb\u001b[2J\u0085\u2028\u202e"))
                .isEqualTo("a\\r\\n[ERROR]\\tb\\u001b[2J\\u0085\\u2028\\u202e");
    }

    @Test
    void aLongTextIsCutAndSaysHowLongItIs() {
        assertThat(LogText.of("x".repeat(1_000_000)))
                .isEqualTo("x".repeat(200) + "... (1000000 characters)");
    }

    @Test
    void aFailureIsPrintedOnOneLineWithItsCausesAndItsStackTrace() {
        Throwable cause = new IllegalArgumentException("no\nsuch id");
        Throwable failure = new IllegalStateException("refused", cause);
        failure.addSuppressed(new IllegalStateException("a\nb", failure));

        StringWriter printed = new StringWriter();
        LogText.of(failure).printStackTrace(new PrintWriter(printed, true));

        assertThat(printed.toString())
                .startsWith("java.lang.IllegalStateException: refused")
                .contains("Caused by: java.lang.IllegalArgumentException: no\\nsuch id")
                .contains("Suppressed: java.lang.IllegalStateException: a\\nb")
                .contains("at " + getClass().getName())
                .doesNotContain("no\nsuch")
                .doesNotContain("a\nb");
    }

    @Test
    void aFailureWithNothingToEscapeStaysItself() {
        Throwable failure = new IllegalStateException("refused", new RuntimeException("why"));

        assertThat(LogText.of(failure)).isSameAs(failure);
    }
}
