package io.mpreg.engine.alert;

import static io.mpreg.engine.queue.replica.ReplicaSteps.QUEUE;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.codec.Codecs;
import io.mpreg.api.monitor.Alert;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.transaction.Acknowledgement;
import io.mpreg.api.transaction.BranchClient;
import io.mpreg.api.transaction.BranchId;
import io.mpreg.api.transaction.DeferredOperations;
import io.mpreg.api.transaction.TransactionWork;
import io.mpreg.config.NodeConfiguration;
import io.mpreg.engine.node.SimulatedNodes;
import io.mpreg.engine.queue.replica.ReplicaSteps;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The state of a node reaches its alerts. */
class AlertSourcesTest {
    private static List<String> alerts(SimulatedNodes nodes, int afterSeconds) {
        nodes.advance(Duration.ofSeconds(afterSeconds));
        return nodes.node("a").monitor().alerts().active().stream().map(Alert::type).toList();
    }

    @Test
    void aGroupWarnsOfAMissingReplicaAndThenOfAMissingLeader() {
        try (ReplicaSteps lab =
                new ReplicaSteps(1, Map.of("mpreg.monitor.alert.replica-missing", "5s"))
                        .start("a", "b", "c")) {
            lab.queues("a").create(QueueSpec.builder(QUEUE).replicas(3).build());
            assertThat(alerts(lab, 20)).isEmpty();
            lab.cutPower("c");
            assertThat(alerts(lab, 20))
                    .contains("replica_missing")
                    .doesNotContain("leader_missing");
            lab.cutPower("b");
            assertThat(alerts(lab, 25)).contains("leader_missing");
            lab.start("b", "c").awaitHealth();
            assertThat(alerts(lab, 20)).isEmpty();
        }
    }

    @Test
    void memoryWarnsWhileItIsUsed() {
        Map<String, String> keys =
                Map.of("mpreg.node.memory", "24MiB", "mpreg.monitor.alert.memory", "10%");
        try (ReplicaSteps lab = new ReplicaSteps(1, keys).start("a")) {
            lab.application("a").cache("r").put("k", "x".repeat(3 << 20));
            assertThat(alerts(lab, 6)).containsExactly("memory");
            lab.application("a").cache("r").clear();
            assertThat(alerts(lab, 20)).isEmpty();
        }
    }

    @Test
    void aTransactionWarnsFromTheEndOfItsApplicationToItsDecision() {
        try (ReplicaSteps lab = new ReplicaSteps(1, Map.of()).start("a")) {
            DeferredOperations operations =
                    new DeferredOperations(Codecs.plain(), Clock.systemUTC());
            var id = operations.nextId();
            lab.queues("a").create(QueueSpec.builder(QUEUE).build());
            lab.application("a")
                    .transactions()
                    .prepare(id, List.of(operations.send(QUEUE, QueueMessage.of(1))));
            assertThat(alerts(lab, 6)).isEmpty();
            lab.node("a").left("test");
            assertThat(alerts(lab, 6)).containsExactly("undecided_transactions");
            lab.client("a").transactions().rollback(id);
            assertThat(alerts(lab, 20)).isEmpty();
        }
    }

    @Test
    void aBranchAndItsHoldWarnFromTheFifthMinuteToTheDecision() {
        try (ReplicaSteps lab = new ReplicaSteps(1, Map.of()).start("a")) {
            lab.queues("a").send(QUEUE, 1);
            List<Acknowledgement> got = new ArrayList<>();
            lab.queues("a").consume(QUEUE, Integer.class, one -> got.add(Acknowledgement.of(one)));
            assertThat(alerts(lab, 1)).isEmpty();
            BranchId xid = BranchId.parse("7:01:");
            BranchClient branches = lab.application("a").transactions().branches();
            branches.prepare(xid, new TransactionWork(List.of(), got));
            assertThat(alerts(lab, 290)).isEmpty();
            assertThat(alerts(lab, 20)).containsExactlyInAnyOrder("branch_age", "hold_age");
            branches.commit(xid);
            assertThat(alerts(lab, 20)).isEmpty();
        }
    }

    @Test
    void storageWarnsOfTheUseOfItsDisk(@TempDir Path data) {
        Map<String, String> keys =
                Map.of(
                        "mpreg.node.id",
                        "a",
                        "mpreg.node.data-dir",
                        data.toString(),
                        "mpreg.journal.segment-size",
                        "1MiB",
                        "mpreg.monitor.alert.storage",
                        "0.000000001");
        try (SimulatedNodes nodes =
                new SimulatedNodes(
                                1,
                                data,
                                preset ->
                                        NodeConfiguration.read(
                                                        key -> Optional.ofNullable(keys.get(key)))
                                                .node())
                        .start("a")) {
            assertThat(alerts(nodes, 6)).containsExactly("storage");
        }
    }
}
