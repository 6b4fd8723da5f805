package io.mpreg.engine.released;

import static io.mpreg.engine.released.DataRecorder.START;
import static io.mpreg.engine.released.SignalRecorder.PAID;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.engine.node.Archives;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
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
    @ValueSource(strings = {"0.4.0/poisoned-node", "0.5.0/poisoned-node"})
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
    @ValueSource(strings = {"0.4.0/old-copies", "0.5.0/old-copies"})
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
    @ValueSource(strings = {"0.4.0/workflow-move", "0.5.0/workflow-move"})
    class Move extends OpenedArchive {

        Move(String name) {
            super(name);
        }

        @Test
        void aWorkflowThatTwoNodesHaveEndsOnce() throws IOException {
            openWithoutReplicas(SOON);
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

    @Nested
    @ParameterizedClass
    @ValueSource(strings = {"0.4.0/workflow-shift", "0.5.0/workflow-shift"})
    class Shift extends OpenedArchive {

        Shift(String name) {
            super(name);
        }

        @Test
        void aMovedWorkflowWaitsItsHourByItsFirstClock() throws IOException {
            openWithoutReplicas(Duration.ofMinutes(59));
            assertThat(nodes.call(() -> ann.rpc().result("shifted"))).isEmpty();

            nodes.idle(Duration.ofMinutes(1));

            assertThat(result("shifted").result("paid").as(String.class)).isEqualTo("unpaid");
        }
    }

    @Nested
    @ParameterizedClass
    @ValueSource(
            strings = {
                "0.4.0/queue-sealed",
                "0.4.0/queue-arrived",
                "0.5.0/queue-sealed",
                "0.5.0/queue-arrived"
            })
    class QueueMove extends OpenedArchive {

        QueueMove(String name) {
            super(name);
        }

        @Test
        void aQueueThatTwoNodesHaveDeliversEachMessageOnce() throws IOException {
            openWithoutReplicas(SOON);
            nodes.run(() -> queues.send("moving", "4"));
            expect("moving", "1", "2", "3", "4");
        }
    }

    @Nested
    @ParameterizedClass
    @ValueSource(strings = {"0.4.0/message-move", "0.5.0/message-move"})
    class MessageMove extends OpenedArchive {

        MessageMove(String name) {
            super(name);
        }

        @Test
        void theInterruptedMoveOfAMessageIsCompleted() throws IOException {
            openWithoutReplicas(SOON);
            expect("source");
            assertThat(nodes.call(() -> queues.purge("source"))).isZero();
            assertThat(nodes.waiting("a", "elsewhere")).containsExactly("misplaced");
        }
    }

    @Nested
    @ParameterizedClass
    @ValueSource(strings = {"0.4.0/damaged-stores", "0.5.0/damaged-stores"})
    class DamagedStores extends OpenedArchive {

        DamagedStores(String name) {
            super(name);
        }

        @Test
        void theLastReplicaGetsItsMissingMessageFromTheDamagedOnes() throws IOException {
            Archives.unpack(archive, ids, data);
            assertThat(data.resolve("c/registry.damaged-1")).isDirectory();
            assertThat(data.resolve("a/replicas")).doesNotExist();
            assertThat(data.resolve("b/replicas")).doesNotExist();
            assertThat(DataRecorder.hasStored(data.resolve("c"), "missed by c")).isFalse();

            start(SOON);
            nodes.idle(Duration.ofSeconds(20));

            expect("salvaged", "on all nodes", "missed by c");
        }
    }

    @Nested
    @ParameterizedClass
    @ValueSource(strings = {"0.4.0/provisional", "0.5.0/provisional"})
    class Provisional extends OpenedArchive {

        Provisional(String name) {
            super(name);
        }

        @Test
        void theRegistryImportsTheDefinitionsOfTheSurvivor() throws IOException {
            Archives.unpack(archive, ids, data);
            nodes = DataRecorder.secured(data, START.plus(SOON));
            DataRecorder.launch(nodes, "a");
            nodes.idle(Duration.ofMillis(100));
            assertThat(nodes.registry("a").provisional()).isPositive();

            nodes.startAll(List.of("b"));

            nodes.eventually(() -> assertThat(nodes.registry("a").provisional()).isZero());
            assertThat(nodes.waiting("b", "alone")).containsExactly("kept");
        }
    }
}
