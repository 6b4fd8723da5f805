package io.mpreg.engine.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.MpregSystem;
import io.mpreg.api.monitor.HealthReport;
import io.mpreg.api.monitor.HealthStatus;
import io.mpreg.api.monitor.MemberFigures;
import io.mpreg.engine.cluster.spi.MemberQuestion;
import io.mpreg.engine.monitor.PairReading;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MonitorQuestionsTest {
    private static <A> A crossed(MemberQuestion<?, A> question, A answer) {
        return question.answer().read(question.answer().write(answer));
    }

    @Test
    void theFiguresOfAMemberCrossWithMetricsAsJsonNumbers() {
        HealthReport health =
                new HealthReport(
                        HealthStatus.HEALTHY, 1, Map.of(), Map.of(HealthStatus.HEALTHY, 4));
        MemberFigures figures = new MemberFigures("a", health, Map.of("rate", 2.5, "count", 7L));

        MemberFigures read = crossed(MonitorQuestions.FIGURES, figures);

        assertThat(read.health()).isEqualTo(health);
        assertThat(read.metrics()).isEqualTo(Map.of("rate", new BigDecimal("2.5"), "count", 7L));
    }

    @Test
    void theLatenciesOfAPairCrossWhole() {
        List<PairReading> pairs =
                List.of(
                        new PairReading(
                                MpregSystem.RPC,
                                MpregSystem.QUEUE,
                                3,
                                0.5,
                                0.25,
                                Map.of(1_000L, 2L, 9_000L, 1L)));

        assertThat(crossed(MonitorQuestions.PAIRS, pairs)).isEqualTo(pairs);
    }

    @Test
    void aSessionWithoutRequestsDiffersFromAnUnknownOne() {
        assertThat(crossed(MonitorQuestions.HISTORY, Optional.of(List.of()))).contains(List.of());
        assertThat(crossed(MonitorQuestions.HISTORY, Optional.empty())).isEmpty();
    }

    @Test
    void theEventsForAnotherClusterAreOneJsonObjectInARecord() {
        byte[] answer =
                HexFormat.of()
                        .parseHex(
                                "0100a0808000"
                                        + "1f"
                                        + HexFormat.of()
                                                .formatHex(
                                                        "{\"items\":[],\"unanswered\":[\"b\"]}"
                                                                .getBytes(StandardCharsets.UTF_8)));

        FoundEvents found = FoundEvents.CODEC.read(answer);

        assertThat(found.unanswered()).containsExactly("b");
        assertThat(FoundEvents.CODEC.write(found)).isEqualTo(answer);
    }
}
