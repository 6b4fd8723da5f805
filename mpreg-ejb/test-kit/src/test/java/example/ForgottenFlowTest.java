package example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.mpreg.api.LogLines;
import io.mpreg.api.MpregClient;
import io.mpreg.api.workflow.Flow;
import io.mpreg.test.TestNode;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.transaction.Transactional;
import java.time.Duration;
import java.util.Map;
import java.util.function.Consumer;
import java.util.logging.Level;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The log names a flow that was defined and never started. */
class ForgottenFlowTest {
    @Singleton
    static class Claims {
        @Inject MpregClient mpreg;

        @Transactional
        public void file(String id, Consumer<Flow> end) {
            mpreg.queues().send("filed", id);
            Flow flow = mpreg.workflows().define("claims", id);
            flow.awaitEnd("other");
            end.accept(flow);
        }
    }

    private final LogLines log = new LogLines("io.mpreg.api.spi.UnstartedFlows");

    @AfterEach
    void close() {
        log.close();
    }

    private static TestNode start(String edition) {
        return TestNode.start(Map.of("mpreg.client.compatibility", edition), Claims.class);
    }

    @ParameterizedTest
    @CsvSource({"0.4,WARNING", "0.5,SEVERE"})
    void itsPlaceIsReportedOnceAndItsTransactionCommits(String edition, String level) {
        try (TestNode node = start(edition)) {
            node.bean(Claims.class).file("c1", flow -> {});
            node.bean(Claims.class).file("c2", flow -> {});
            node.advance(Duration.ofSeconds(30));
            assertThat(log.with(""))
                    .singleElement()
                    .asString()
                    .contains("'c1'", "'claims'", "Claims.file(ForgottenFlowTest.java:");
            assertThat(log.levels()).containsExactly(Level.parse(level));
            assertThat(node.client().queues().browse("filed", 10)).hasSize(2);
        }
    }

    @Test
    void theEndOfAClientReportsItAtOnce() {
        try (TestNode node = start("0.5")) {
            node.bean(Claims.class).file("c1", flow -> {});
            node.client().workflows().define("claims", "c2");
            assertThat(log.with("")).isEmpty();
        }
        assertThat(log.with("not started")).hasSize(2);
    }

    @Test
    void aFlowThatIsUsedDiscardedOrRolledBackIsNotReported() {
        try (TestNode node = start("0.5")) {
            Claims claims = node.bean(Claims.class);
            claims.file("c1", Flow::start);
            claims.file("c2", Flow::request);
            claims.file("c3", Flow::discard);
            assertThatIllegalStateException()
                    .isThrownBy(
                            () ->
                                    claims.file(
                                            "c4",
                                            flow -> {
                                                throw new IllegalStateException("no cover");
                                            }));
            node.advance(Duration.ofMinutes(1));
        }
        assertThat(log.with("")).isEmpty();
    }
}
