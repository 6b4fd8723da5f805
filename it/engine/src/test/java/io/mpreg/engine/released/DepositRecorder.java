package io.mpreg.engine.released;

import static io.mpreg.engine.released.DataRecorder.CLUSTER;
import static io.mpreg.engine.released.DataRecorder.HOUR;
import static io.mpreg.engine.released.DataRecorder.START;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.MpregClient;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.transaction.Acknowledgement;
import io.mpreg.api.transaction.BranchClient;
import io.mpreg.api.transaction.BranchId;
import io.mpreg.api.transaction.BranchState;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.api.transaction.DeferredOperations;
import io.mpreg.api.transaction.TransactionWork;
import io.mpreg.engine.node.Archives;
import io.mpreg.engine.node.NodesOnFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The part of {@link DataRecorder} that records the deposits of transactions, all begun at node c.
 *
 * <p>The branch {@link #OPEN} is undecided. A commit has left two messages parked for the full
 * queue {@code small}. Then c has died, and node a has adopted and committed {@link #ADOPTED}, but
 * cannot settle its delivery, whose queue is only on c.
 */
final class DepositRecorder {

    static final BranchId OPEN = BranchId.parse("7:00ff:11");
    static final BranchId ADOPTED = BranchId.parse("7:00ff:12");

    /** The messages of a branch whose deposit has three parts. */
    static final List<String> LARGE =
            IntStream.range(10, 40)
                    .mapToObj(number -> String.valueOf(number).repeat(5000))
                    .toList();

    private final DeferredOperations operations = DataRecorder.operations();
    private final MpregClient ann;

    private DepositRecorder(MpregClient ann) {
        this.ann = ann;
    }

    static void record(Path archive) throws IOException {
        Path data = Files.createTempDirectory("mpreg-release");
        try (NodesOnFiles nodes = DataRecorder.start(data, CLUSTER, START)) {
            DepositRecorder recorder = new DepositRecorder(DataRecorder.user(nodes, "c", "ann"));
            nodes.run(() -> recorder.prepare(OPEN, QueueSpec.named("input"), "output"));
            nodes.run(
                    () ->
                            recorder.prepare(
                                    ADOPTED,
                                    QueueSpec.builder("mail").replicas(1).build(),
                                    "answers"));
            nodes.run(recorder::overfill);
            nodes.idle(Duration.ofSeconds(5));
            nodes.kill("c");
            nodes.idle(Duration.ofSeconds(10));
            BranchClient branches = DataRecorder.user(nodes, "a", "ann").transactions().branches();
            assertThat(nodes.call(() -> branches.commit(ADOPTED))).isEqualTo(BranchState.COMMITTED);
            nodes.idle(Duration.ofSeconds(2));
            Archives.pack(data, archive);
        }
    }

    /** Records only the branch {@link #OPEN}, which sends the messages {@link #LARGE}. */
    static void large(Path archive) throws IOException {
        Path data = Files.createTempDirectory("mpreg-release");
        try (NodesOnFiles nodes = DataRecorder.start(data, CLUSTER, START)) {
            MpregClient ann = DataRecorder.user(nodes, "c", "ann");
            DeferredOperations operations = DataRecorder.operations();
            List<DeferredOperation> sends =
                    LARGE.stream()
                            .<DeferredOperation>map(
                                    text -> operations.send("output", QueueMessage.of(text)))
                            .toList();
            TransactionWork work = new TransactionWork(sends, List.of());
            nodes.run(() -> ann.queues().create(QueueSpec.named("output")));
            nodes.run(() -> ann.transactions().branches().prepare(OPEN, work));
            nodes.idle(Duration.ofSeconds(2));
            Archives.pack(data, archive);
        }
    }

    /** Prepares a branch that passes a message from one new queue to another. */
    private void prepare(BranchId xid, QueueSpec from, String to) {
        QueueClient queues = ann.queues();
        queues.create(from);
        queues.create(QueueSpec.named(to));
        queues.send(from.name(), "held");
        Delivery<String> held =
                queues.<String>openPull(ConsumerSpec.of(from.name()), String.class)
                        .take(HOUR)
                        .orElseThrow();
        ann.transactions()
                .branches()
                .prepare(
                        xid,
                        new TransactionWork(
                                List.of(operations.send(to, QueueMessage.of("passed"))),
                                List.of(Acknowledgement.of(held))));
    }

    private void overfill() {
        ann.queues().create(QueueSpec.builder("small").maxDepth(1).build());
        Ulid id = operations.nextId();
        ann.transactions()
                .prepare(
                        id,
                        Stream.of("1", "2", "3")
                                .map(text -> operations.send("small", QueueMessage.of(text)))
                                .toList());
        assertThat(ann.transactions().commit(id)).isTrue();
    }
}
