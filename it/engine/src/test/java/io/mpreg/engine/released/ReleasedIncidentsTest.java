package io.mpreg.engine.released;

import static io.mpreg.engine.released.DataRecorder.START;
import static io.mpreg.engine.released.SignalRecorder.PAID;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.engine.node.Archives;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nodes go on from the incidents of {@link IncidentRecorder}. Never regenerate an archive. */
@Tag("slow")
class ReleasedIncidentsTest {

    @Nested
    @ParameterizedClass
    @ValueSource(strings = "0.4.0/poisoned-node")
    class Poison extends OpenedArchive {

        Poison(String name) {
            super(name);
        }

        @Test
        void theEarlierCrashesOfAMessageCount(@TempDir Path spare) throws IOException {
            Archives.unpack(archive, ids, data);
            int crashes = 0;
            while (crashes < 5
                    && IncidentRecorder.crashInDelivery(
                            data, spare, START.plus(SOON.plusMinutes(crashes)))) {
                crashes++;
            }
            start(LATER);
            // The archive has 8 of the 11 crashes that make a dead letter.
            assertThat(crashes).isEqualTo(3);
            assertThat(nodes.call(() -> queues.deadLetters("risky", 9)))
                    .singleElement()
                    .asString()
                    .contains("its node was lost");
        }
    }

    @Nested
    @ParameterizedClass
    @ValueSource(strings = "0.4.0/old-copies")
    class OldCopies extends OpenedArchive {

        OldCopies(String name) {
            super(name);
        }

        @ParameterizedTest
        @ValueSource(strings = {"a", "b"})
        void aQueueIsHeldBackUntilItsNodeIsResumed(String id) throws IOException {
            open(SOON);
            assertThatThrownBy(() -> nodes.run(() -> queues.send(id, "refused")))
                    .hasMessageContaining("old copy");
            nodes.rest(id, "DELETE", "/nodes/" + id + "/drain", new byte[0]);
            expect(id, "old");
        }
    }

    @Nested
    @ParameterizedClass
    @ValueSource(strings = "0.4.0/workflow-move")
    class Move extends OpenedArchive {

        Move(String name) {
            super(name);
        }

        @Test
        void aWorkflowThatTwoNodesHaveEndsOnce() throws IOException {
            Archives.unpack(archive, ids, data);
            nodes = DataRecorder.secured(data, START.plus(SOON));
            nodes.startAll(ids);
            nodes.idle(Duration.ofSeconds(10));
            logIn();
            assertThat(rest("GET", "/workflows", new byte[0]).items("items"))
                    .extracting("node")
                    .singleElement()
                    .isNotEqualTo("c");

            nodes.run(() -> ann.workflows().signal("moving", PAID, "now"));

            assertThat(result("moving").result("approved").as(String.class)).isEqualTo("at c");
            nodes.idle(Duration.ofSeconds(5));
            assertThat(nodes.waiting("a", "ended")).hasSize(1);
        }
    }
}
