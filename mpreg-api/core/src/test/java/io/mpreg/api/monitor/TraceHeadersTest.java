package io.mpreg.api.monitor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Invalid trace headers were continued, and a long {@code tracestate} was dropped whole. */
class TraceHeadersTest {

    private static final String IDS = "-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01";

    private static Optional<String> continued(String traceparent) {
        return TraceContext.in(Map.of("traceparent", traceparent)).map(TraceContext::traceparent);
    }

    private static String state(List<String> entries) {
        return new TraceContext("00" + IDS, String.join(",", entries)).tracestate();
    }

    @Test
    void onlyAValidHeaderIsContinued() {
        assertThat(continued(" 00" + IDS)).contains("00" + IDS);
        assertThat(continued("01" + IDS + "-extra")).isPresent();
        assertThat(continued("00" + IDS + "-extra")).isEmpty();
        assertThat(continued("00" + IDS.toUpperCase(Locale.ROOT))).isEmpty();
    }

    @Test
    void aProgramMayGiveItsIdsInUpperCase() {
        assertThat(new TraceContext("00" + IDS.toUpperCase(Locale.ROOT), "").traceparent())
                .isEqualTo("00" + IDS);
        assertThatThrownBy(() -> new TraceContext("00" + IDS + "-extra", ""))
                .hasMessageContaining("traceparent");
    }

    @Test
    void aLongStateLosesItsLongEntriesAndThenItsLastOnes() {
        String large = "large=" + "x".repeat(250);
        List<String> small =
                IntStream.range(0, 6).mapToObj(i -> "v" + i + "=" + "x".repeat(97)).toList();

        assertThat(state(List.of(large, "a=1"))).isEqualTo(large + ",a=1");
        assertThat(state(List.of(large, "a=1", large, "b=2"))).isEqualTo(large + ",a=1,b=2");
        assertThat(state(Stream.concat(Stream.of(large), small.stream()).toList()))
                .isEqualTo(String.join(",", small.subList(0, 5)));
    }
}
