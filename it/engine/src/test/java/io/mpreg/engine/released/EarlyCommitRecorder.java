package io.mpreg.engine.released;

import static io.mpreg.engine.released.DataRecorder.CLUSTER;
import static io.mpreg.engine.released.DataRecorder.START;
import static io.mpreg.engine.released.DataRecorder.guaranteed;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.QueueType;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.api.transaction.DeferredOperations;
import io.mpreg.api.transaction.EarlyOperations;
import io.mpreg.api.transaction.TransactionClient;
import io.mpreg.api.transaction.TransactionWork;
import io.mpreg.engine.node.Archives;
import io.mpreg.engine.node.NodesOnFiles;
import io.mpreg.wire.transaction.EarlyDeclaration;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The part of {@link DataRecorder} that records early commits. All nodes have died, and node a is
 * back alone. An application there has made every kind of declaration, and has sent messages with
 * every kind of mark.
 */
final class EarlyCommitRecorder {

    static final SubscriptionSpec READER =
            SubscriptionSpec.of("shop.#").durable("reader").persistent(true);

    private EarlyCommitRecorder() {}

    static void record(Path archive) throws IOException {
        Path data = Files.createTempDirectory("mpreg-release");
        try (NodesOnFiles nodes = DataRecorder.start(data, CLUSTER, START)) {
            nodes.run(() -> DataRecorder.user(nodes, "a", "ann").queues().send("known", "joined"));
            nodes.idle(Duration.ofSeconds(2));
        }
        try (NodesOnFiles nodes = DataRecorder.secured(data, START.plusSeconds(30))) {
            DataRecorder.launch(nodes, "a");
            TransactionClient transactions = DataRecorder.user(nodes, "a", "ann").transactions();
            DeferredOperations operations = DataRecorder.operations();
            for (DeferredOperation operation :
                    Stream.concat(declarations(operations), messages(operations)).toList()) {
                TransactionWork work = new TransactionWork(List.of(operation), List.of());
                nodes.run(() -> transactions.execute(operations.nextId(), work));
            }
            nodes.idle(Duration.ofSeconds(2));
            assertThat(nodes.call(transactions::isJoining)).isTrue();
            Archives.pack(data, archive);
        }
    }

    private static Stream<DeferredOperation> declarations(DeferredOperations operations) {
        return Stream.of(
                        EarlyDeclaration.of(QueueSpec.builder("declared").maxDepth(50).build()),
                        EarlyDeclaration.of(QueueBinding.of("declared", "shop.#")),
                        EarlyDeclaration.of(ConsumerSpec.of("declared").group("audit")),
                        EarlyDeclaration.of(ConsumerSpec.of("declared").group("billing")),
                        EarlyDeclaration.of(READER))
                .map(declaration -> declaration.toOperation(operations.nextId()));
    }

    private static Stream<DeferredOperation> messages(DeferredOperations operations) {
        return Stream.of(
                EarlyOperations.mark(
                        operations.send("known", QueueMessage.of("early")), Optional.empty()),
                EarlyOperations.mark(
                        operations.send("created", QueueMessage.of("early")),
                        Optional.of(QueueType.PRIORITY)),
                EarlyOperations.markBeforeBindings(
                        operations.send("declared", QueueMessage.of("sent")), List.of()),
                EarlyOperations.markBeforeBindings(
                        operations.publish(guaranteed("shop.opened", "published")),
                        List.of("shop.#")));
    }
}
