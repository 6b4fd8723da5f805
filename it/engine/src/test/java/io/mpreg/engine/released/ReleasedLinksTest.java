package io.mpreg.engine.released;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.MpregClient;
import io.mpreg.engine.node.Archives;
import io.mpreg.engine.node.SimulatedFederation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nodes open the folders that {@link FederationRecorder} wrote. Never regenerate an archive. */
class ReleasedLinksTest {

    @ParameterizedTest
    @ValueSource(strings = {"0.3.0", "0.4.0", "0.5.0"})
    void linkQueuesHeldArrivalsArrivedIdsAndRemoteNamesSurvive(String release, @TempDir Path data)
            throws IOException {
        Archives.unpack("/released/" + release + "/federation.zip", List.of("a", "b"), data);
        List<String> published = new CopyOnWriteArrayList<>();
        List<String> sent = new CopyOnWriteArrayList<>();
        try (SimulatedFederation world = new SimulatedFederation(2)) {
            world.advance(120_000);
            world.cut("a", "b");
            FederationRecorder.start(world, data);
            world.client("a").queues().send("quakes.small", "new");
            world.until(() -> world.port("a").status().queued().get("b") == 3);

            MpregClient b = world.client("b");
            b.topics().subscribe("quakes.strong", String.class, one -> published.add(one.body()));
            b.queues()
                    .consume(
                            "quakes.small",
                            String.class,
                            one -> {
                                sent.add(one.body());
                                one.ack();
                            });
            world.heal();
            world.until(() -> sent.contains("new") && published.contains("3"));
        }
        assertThat(published).containsExactly("3");
        assertThat(sent).containsExactly("0", "1", "new");
    }
}
