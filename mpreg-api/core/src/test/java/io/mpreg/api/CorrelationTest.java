package io.mpreg.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class CorrelationTest {

    @Test
    void isThereWhileTheActionRunsAndTheFormerOneAfterIt() {
        assertThat(Correlation.current()).isEmpty();
        Correlation.run(
                "outer",
                () -> {
                    assertThat(Correlation.call("inner", Correlation::current)).contains("inner");
                    assertThat(Correlation.current()).contains("outer");
                });
        assertThat(Correlation.current()).isEmpty();
    }

    @Test
    void endsWithAnActionThatFails() {
        assertThatThrownBy(
                        () ->
                                Correlation.run(
                                        "a",
                                        () -> {
                                            throw new IllegalStateException("no");
                                        }))
                .hasMessage("no");
        assertThat(Correlation.current()).isEmpty();
    }

    @Test
    void doesNotReplaceWhatHeadersSay() {
        Headers own = Headers.of(Headers.CORRELATION_ID, "own");
        Correlation.run(
                "a",
                () -> {
                    assertThat(Correlation.onto(own)).isSameAs(own);
                    assertThat(Correlation.onto(Headers.NONE).correlationId()).contains("a");
                });
        assertThat(Correlation.onto(Headers.NONE)).isSameAs(Headers.NONE);
    }

    @Test
    void anIdThatNoNodeTakesIsNotHandedOn() {
        for (String id : new String[] {"", " ", "x".repeat(257)}) {
            Correlation.run(
                    id,
                    () -> {
                        assertThat(Correlation.current()).isEmpty();
                        assertThat(Correlation.onto(Headers.NONE)).isSameAs(Headers.NONE);
                    });
        }
    }
}
