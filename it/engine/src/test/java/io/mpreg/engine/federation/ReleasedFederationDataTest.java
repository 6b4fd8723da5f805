package io.mpreg.engine.federation;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.MpregClient;
import io.mpreg.engine.node.Archives;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Nodes open the data folders of two federated clusters of version 0.2.0. The archive must never be
 * regenerated. In it, a has learned of b's queue {@code quakes.jobs}. Publication 0 has arrived at
 * b, but its acknowledgement was lost, so it waits at a together with publication 1.
 */
@Tag("slow")
class ReleasedFederationDataTest extends FederationFixture {

    private List<String> stateQueues() {
        return Stream.of("a", "b")
                .flatMap(node -> world.client(node).queues().list().stream())
                .filter(name -> name.startsWith("mpreg.federation.state."))
                .toList();
    }

    @Test
    void aReleasedLinkQueueIsDeliveredFirstOnceThereAreReplicas(@TempDir Path data)
            throws IOException {
        Archives.unpack("/federation-0.2.0.zip", List.of("a", "b"), data);
        Files.move(data.resolve("a"), data.resolve("a-1"));
        world.replicate("mpreg.federation.#");
        world.onDisk(data);
        MpregClient a = start("a-1", "b", QUAKES);
        world.onDisk(null);
        List.of("a-2", "a-3").forEach(node -> start(node, "b", QUAKES));
        world.onDisk(data.resolve("new"));
        world.until(() -> a.queues().list().contains("mpreg.federation.link.b.replicated"));
        world.await(a.topics().publishAsync(sure(2)));

        List<Integer> got = new CopyOnWriteArrayList<>();
        start("b", "a-1")
                .topics()
                .subscribe("quakes.#", Integer.class, message -> got.add(message.body()));
        world.until(() -> got.size() >= 3);

        assertThat(got).isEqualTo(upTo(3));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void arrivedIdsAndTheNamesOfRemoteQueuesSurvive(
            boolean restartAfterMigration, @TempDir Path data) throws IOException {
        Archives.unpack("/federation-0.2.0.zip", List.of("a", "b"), data);
        world.onDisk(data);
        world.cut("a", "b");
        if (restartAfterMigration) {
            start("a", "b", QUAKES);
            start("b", "a");
            world.until(() -> stateQueues().isEmpty());
            world.close();
        }

        MpregClient a = start("a", "b", QUAKES);
        start("b", "a");
        List<Integer> got = subscribe("b", "quakes.#");
        a.queues().send("quakes.jobs", 7);
        world.heal();
        world.until(() -> queued("a", "b") == 0 && stateQueues().isEmpty());

        assertThat(got).containsExactly(1);
        assertThat(waiting("b", "quakes.jobs")).containsExactly(7);
    }
}
