package io.mpreg.engine.transaction;

import static io.mpreg.engine.queue.cluster.OwnerSteps.fails;
import static io.mpreg.engine.queue.cluster.OwnerSteps.numbers;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.api.transaction.DeferredOperations;
import io.mpreg.api.transaction.TransactionClient;
import io.mpreg.engine.queue.cluster.OwnerSteps;
import java.time.Clock;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A commit to a replicated queue is not confirmed from one disk. */
class CommitsToReplicasTest {
    private final OwnerSteps lab = new OwnerSteps(1);
    private final DeferredOperations deferred =
            new DeferredOperations(Codecs.plain(), Clock.systemUTC());

    @AfterEach
    void stop() {
        lab.close();
    }

    private List<DeferredOperation.Send> rows(int from, int to) {
        return numbers(from, to).stream().map(n -> deferred.send("q", QueueMessage.of(n))).toList();
    }

    private TransactionClient at(String node) {
        return lab.client(node).transactions();
    }

    @Test
    void aMinorityRefusesRowsAndTransactions() {
        lab.at("a").create(QueueSpec.builder("q").replicas(3).build());
        lab.isolate("c");
        var rows = rows(0, 2);
        assertThat(at("c").deliver(rows).values())
                .hasSize(2)
                .allMatch(why -> why.code() == ErrorCode.UNAVAILABLE);
        fails(ErrorCode.UNAVAILABLE, () -> at("c").prepare(deferred.nextId(), rows(8, 9)));
        assertThat(at("a").deliver(rows)).isEmpty();
        lab.heal();
        assertThat(lab.waiting("c", "q")).containsExactly(0, 1);
    }

    @Test
    void aRowStaysIfTheMajorityIsLostDuringItsDelivery() {
        lab.at("a").create(QueueSpec.builder("q").replicas(3).build());
        lab.network().isolate("c");
        var rows = rows(0, 2);
        assertThat(at("c").deliver(rows)).hasSize(2);
        assertThat(at("c").deliver(rows)).hasSize(2);
        lab.heal();
        assertThat(at("c").deliver(rows)).isEmpty();
        assertThat(lab.waiting("a", "q")).containsExactly(0, 1);
    }

    @Test
    void aRowStaysWhileItsQueueIsFull() {
        lab.at("a").create(QueueSpec.builder("q").replicas(3).maxDepth(2).build());
        var rows = rows(0, 3);
        assertThat(at("c").deliver(rows)).containsOnlyKeys(rows.get(2).id());
        List<Integer> got = lab.consume("b", ConsumerSpec.of("q"));
        lab.pass(1_000);
        assertThat(at("c").deliver(rows)).isEmpty();
        assertThat(got).containsExactly(0, 1, 2);
    }
}
