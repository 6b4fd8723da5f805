package io.mpreg.engine.released;

import io.mpreg.api.MpregClient;
import io.mpreg.api.federation.FederationRule;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.engine.RecordCopy;
import io.mpreg.engine.node.Archives;
import io.mpreg.engine.node.SimulatedFederation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The part of {@link DataRecorder} that records two federated nodes.
 *
 * <p>Node a has learned of b's queue {@code quakes.small}. That queue is full with message 0, so b
 * holds message 1. Publication 2 has arrived at b, but its acknowledgement was lost, so it waits in
 * a's link queue together with publication 3.
 */
final class FederationRecorder {

    private FederationRecorder() {}

    static void start(SimulatedFederation world, Path data) {
        world.onDisk(data);
        world.change(
                all ->
                        RecordCopy.of(all)
                                .with("journal", all.journal().sizes(64 << 10, 0))
                                .build());
        world.start("b", SimulatedFederation.linked("a"));
        world.start("a", SimulatedFederation.linked("b", FederationRule.of("quakes", "quakes.#")));
    }

    static void record(Path archive) throws IOException {
        Path data = Files.createTempDirectory("mpreg-release");
        try (SimulatedFederation world = new SimulatedFederation(1)) {
            start(world, data);
            MpregClient a = world.client("a");
            MpregClient b = world.client("b");
            b.queues().create(QueueSpec.builder("quakes.small").maxDepth(1).build());
            b.topics().subscribe("quakes.strong", String.class, message -> world.silence("a", "b"));
            world.advance(2_000);
            a.queues().send("quakes.small", "0");
            a.queues().send("quakes.small", "1");
            world.until(
                    () ->
                            !world.link("b", "a").held().isEmpty()
                                    && world.port("a").status().queued().get("b") == 0);
            world.await(a.topics().publishAsync(DataRecorder.guaranteed("quakes.strong", "2")));
            world.advance(2_000);
            world.await(a.topics().publishAsync(DataRecorder.guaranteed("quakes.strong", "3")));
            world.until(() -> world.port("a").status().queued().get("b") == 2);
        }
        Archives.pack(data, archive);
    }
}
