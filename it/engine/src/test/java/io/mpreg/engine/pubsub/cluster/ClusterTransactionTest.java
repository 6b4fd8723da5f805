package io.mpreg.engine.pubsub.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Guarantee;
import io.mpreg.api.Ulid;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.api.transaction.DeferredOperations;
import io.mpreg.api.transaction.TransactionClient;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Publications that wait for a commit, with receivers on other nodes. */
class ClusterTransactionTest extends ThreeNodes {
    private final DeferredOperations deferred =
            new DeferredOperations(Codecs.plain(), Clock.systemUTC());

    private TransactionClient at(String node) {
        return nodes.client(node).transactions();
    }

    private List<DeferredOperation> publication(int number, Guarantee guarantee) {
        return List.of(deferred.publish(Publication.on("t").payload(number).guarantee(guarantee)));
    }

    private Ulid prepare(int number, Guarantee guarantee) {
        Ulid id = deferred.nextId();
        at("a").prepare(id, publication(number, guarantee));
        return id;
    }

    private QueueClient bind(String node, String queue) {
        QueueClient queues = nodes.client(node).queues();
        queues.create(QueueSpec.named(queue));
        queues.bind(QueueBinding.of(queue, "t"));
        return queues;
    }

    @Test
    void anotherNodeHearsOnlyWhatHasCommitted() {
        Heard heard = listen("b", "t");
        Ulid dropped = prepare(1, Guarantee.FIRE_AND_FORGET);
        Ulid kept = prepare(2, Guarantee.FIRE_AND_FORGET);
        assertThat(at("b").commit(kept)).isFalse();
        settle();
        assertThat(heard.numbers()).isEmpty();
        at("a").rollback(dropped);
        at("a").commit(kept);
        settle();
        assertThat(heard.numbers()).containsExactly(2);
    }

    @Test
    void aRepeatedOutboxRowReachesEachQueueNameOnce() {
        QueueClient near = bind("a", "both");
        QueueClient far = bind("b", "both");
        bind("b", "far");
        List<DeferredOperation> row = publication(1, Guarantee.AT_LEAST_ONCE);
        assertThat(at("a").deliver(row)).isEmpty();
        assertThat(at("a").deliver(row)).isEmpty();
        settle();
        assertThat(near.browse("both", 9)).hasSize(1);
        assertThat(far.browse("both", 9)).isEqualTo(near.browse("both", 9));
        assertThat(far.browse("far", 9)).hasSize(1);
    }

    @Test
    void anExactlyOnceRowThatTwoRelaysGiveToTwoNodesArrivesOnce() {
        Heard heard = listen("c", "t");
        QueueClient far = bind("c", "far");
        List<DeferredOperation> row = publication(1, Guarantee.EXACTLY_ONCE);
        assertThat(at("a").deliver(row)).isEmpty();
        assertThat(at("b").deliver(row)).isEmpty();
        settle();
        assertThat(heard.numbers()).containsExactly(1);
        assertThat(far.browse("far", 9)).hasSize(1);
    }

    @Test
    void aFullQueueOfAnotherNodeGetsItsCopyWhenItHasRoom() {
        Heard heard = listen("c", "t");
        QueueClient far = bind("b", "far");
        far.configure(QueueSpec.builder("far").maxDepth(1).build());
        far.send("far", 0);
        assertThat(at("a").commit(prepare(1, Guarantee.EXACTLY_ONCE))).isTrue();
        far.purge("far");
        nodes.advance(Duration.ofSeconds(5));
        assertThat(far.browse("far", 9)).hasSize(1);
        assertThat(heard.numbers()).containsExactly(1);
    }
}
