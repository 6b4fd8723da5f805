package io.mpreg.engine.released;

import static io.mpreg.engine.released.DataRecorder.HEURISTIC;
import static io.mpreg.engine.released.DataRecorder.START;

import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregClient;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.transaction.Branch;
import io.mpreg.api.transaction.BranchClient;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.api.transaction.TransactionWork;
import io.mpreg.engine.node.Archives;
import io.mpreg.engine.node.NodesOnFiles;
import io.mpreg.wire.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * The part of {@link DataRecorder} that records an edited message, a QUORUM message with one of its
 * two acknowledgements, and a branch that an operator has committed.
 */
final class RareStateRecorder {

    private final NodesOnFiles nodes;
    private final MpregClient ann;

    private RareStateRecorder(NodesOnFiles nodes) {
        this.nodes = nodes;
        this.ann = DataRecorder.user(nodes, "a", "ann");
    }

    static void record(List<String> ids, Path archive) throws IOException {
        Path data = Files.createTempDirectory("mpreg-release");
        try (NodesOnFiles nodes = DataRecorder.start(data, ids, START)) {
            RareStateRecorder recorder = new RareStateRecorder(nodes);
            recorder.edit();
            nodes.run(recorder::quorum);
            recorder.heuristicCommit();
            nodes.idle(Duration.ofSeconds(2));
            Archives.pack(data, archive);
        }
    }

    private void edit() {
        String id = nodes.call(() -> ann.queues().send("edited", "wrong")).messageId().toString();
        nodes.rest(
                "a",
                "POST",
                "/queues/edited/messages/edit",
                Json.write(Map.of("messageId", id, "payload", "right")));
    }

    private void quorum() {
        QueueClient queues = ann.queues();
        queues.create(QueueSpec.named("votes"));
        queues.consume("votes", String.class, Delivery::ack);
        queues.consume("votes", String.class, unanswered -> {});
        queues.send("votes", QueueMessage.of("motion").guarantee(Guarantee.QUORUM).requiredAcks(2));
    }

    private void heuristicCommit() {
        BranchClient branches = ann.transactions().branches();
        DeferredOperation send =
                DataRecorder.operations().send("output", QueueMessage.of("forced"));
        nodes.run(() -> branches.prepare(HEURISTIC, new TransactionWork(List.of(send), List.of())));
        Branch branch = nodes.call(branches::recover).get(0);
        nodes.rest("a", "POST", "/branches/" + branch.transaction() + "/commit", new byte[0]);
    }
}
