package io.mpreg.engine.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.Durability;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.transaction.Acknowledgement;
import io.mpreg.api.transaction.TransactionWork;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The writes of the commits of a message-driven bean, with those that follow its call. */
class CommitCostTest {
    @ParameterizedTest
    @CsvSource({
        // The records of a send: intent, message, decision. Of a delivery: head, deliveries, hold.
        "DISK,   false, 0, 1, 1, 3",
        "DISK,   false, 0, 3, 1, 5",
        "DISK,   false, 1, 0, 1, 4",
        "DISK,   false, 1, 1, 1, 6",
        "OS,     false, 1, 1, 1, 6",
        "MEMORY, false, 1, 1, 0, 5",
        "DISK,   true,  0, 1, 2, 7",
        "DISK,   true,  1, 0, 2, 5",
        "DISK,   true,  1, 1, 2, 8"
    })
    void eachPhaseOnOwnQueuesForcesOnce(
            Durability durability, boolean branch, int taken, int sent, int forces, int records) {
        CrashableNode node = new CrashableNode();
        for (String queue : List.of("in", "out")) {
            node.client.queues().create(QueueSpec.builder(queue).durability(durability).build());
        }
        node.client.queues().send("in", "order");
        List<Delivery<String>> got = node.receive("in").subList(0, taken);
        TransactionWork work =
                new TransactionWork(
                        Stream.generate(() -> node.send("out", "invoice")).limit(sent).toList(),
                        got.stream().map(Acknowledgement::of).toList());
        var before = node.disk.status();

        if (branch) {
            node.transactions.branches().prepare(Relay.xid(1), work);
            node.transactions.branches().commit(Relay.xid(1));
        } else {
            node.transactions.execute(node.deferred.nextId(), work);
        }
        node.settle();

        assertThat(node.disk.status().forces() - before.forces()).isEqualTo(forces);
        assertThat(node.disk.status().appended() - before.appended()).isEqualTo(records);
        assertThat(node.metric("transactions.open")).isZero();
        assertThat(node.waiting("out")).hasSize(sent);
        assertThat(node.client.queues().info("in").orElseThrow().stats().acknowledged())
                .isEqualTo(taken);
    }
}
