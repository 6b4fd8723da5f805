package io.mpreg.engine.released;

import static io.mpreg.engine.released.DataRecorder.START;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.engine.cluster.spi.VoteTable;
import io.mpreg.engine.node.Archives;
import io.mpreg.engine.witness.SimulatedDatabase;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** The absent nodes of {@link OutageRecorder} return. Never regenerate an archive. */
@Tag("slow")
class ReleasedOutagesTest {

    @Nested
    @ParameterizedClass
    @ValueSource(strings = "0.5.0/pair")
    class Pair extends OpenedArchive {
        Pair(String name) {
            super(name);
        }

        @Test
        void theHolderServesAloneAndThenHandsOverAllThatItHas() throws IOException {
            openOnly("a");
            logIn();
            nodes.run(() -> queues.send("orders", "after the start"));

            DataRecorder.launch(nodes, "b");
            nodes.idle(Duration.ofSeconds(30));
            nodes.kill("a");
            nodes.idle(Duration.ofSeconds(20));

            assertThat(nodes.waiting("b", "orders"))
                    .containsExactly("on both", "only on a", "after the start");
        }

        @Test
        void theOtherDoesNotServeAlone() throws IOException {
            openOnly("b");

            assertThatThrownBy(() -> nodes.waiting("b", "orders"))
                    .hasMessageContaining("MPREG-1503");
        }

        private void openOnly(String id) throws IOException {
            Archives.unpack(archive, OutageRecorder.PAIR, data);
            Map<String, VoteTable.Row> rows = new HashMap<>();
            for (String line :
                    new String(exported("votes"), StandardCharsets.UTF_8).lines().toList()) {
                String[] columns = line.split(" ", 3);
                rows.put(
                        columns[0],
                        new VoteTable.Row(Long.parseLong(columns[1]), Long.parseLong(columns[2])));
            }
            nodes = DataRecorder.secured(data, START.plus(SOON));
            nodes.witness().restore(new SimulatedDatabase.Backup(rows));
            DataRecorder.launch(nodes, id);
            nodes.idle(Duration.ofSeconds(30));
        }
    }

    @Nested
    @ParameterizedClass
    @ValueSource(strings = "0.5.0/merge")
    class Merge extends OpenedArchive {
        Merge(String name) {
            super(name);
        }

        @Test
        void whatTheHomeHasDeliveredDoesNotComeAgain() throws IOException {
            openWithoutC();
            expect("split", "part 1", "part 2", "part 3");

            Archives.unpack(archive, List.of("c"), data);
            DataRecorder.launch(nodes, "c");
            nodes.idle(Duration.ofSeconds(40));

            assertThat(nodes.waiting("c", "split")).isEmpty();
        }
    }

    @Nested
    @ParameterizedClass
    @ValueSource(strings = "0.5.0/forgotten")
    class Forgotten extends OpenedArchive {
        Forgotten(String name) {
            super(name);
        }

        @Test
        void itsCopyOfAWorkflowDoesNotEndASecondTime() throws IOException {
            openWithoutReplicas(LATER);
            nodes.idle(Duration.ofSeconds(30));

            assertThat(nodes.waiting("a", "ended")).hasSize(1);
            assertThat(rest("GET", "/workflows", new byte[0]).items("items"))
                    .extracting("node")
                    .containsExactly("a");
        }
    }
}
