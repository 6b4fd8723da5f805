package io.mpreg.engine.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregException;
import io.mpreg.api.Ulid;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.spi.WorkflowFunctions;
import io.mpreg.api.topic.CopyOptions;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.api.transaction.DeferredOperations;
import io.mpreg.engine.queue.cluster.OwnerSteps;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * An outbox row with an ordering key is confirmed only when its queue has it, because the key's
 * next row may then come through another node.
 */
class OrderedOutboxRowsTest {
    private final OwnerSteps lab = new OwnerSteps(1);
    private final DeferredOperations deferred =
            new DeferredOperations(Codecs.plain(), Clock.systemUTC());

    @AfterEach
    void stop() {
        lab.close();
    }

    private DeferredOperation row(int value) {
        return deferred.send("q", QueueMessage.of(value).orderingKey("k"));
    }

    private Map<Ulid, MpregException> deliver(String node, DeferredOperation row) {
        return lab.client(node).transactions().deliver(List.of(row));
    }

    @Test
    void aRowStaysWhileItsMessageIsParkedForAFullQueue() {
        lab.at("a").create(QueueSpec.builder("q").maxDepth(1).build());
        assertThat(deliver("b", row(0))).isEmpty();
        DeferredOperation parked = row(1);
        assertThat(deliver("b", parked).get(parked.id()).details())
                .containsEntry("uncertain", true);
        assertThat(deliver("b", parked)).hasSize(1);

        List<Integer> got = lab.consume("c", ConsumerSpec.of("q"));
        lab.pass(1_000);
        assertThat(deliver("b", parked)).isEmpty();
        assertThat(got).containsExactly(0, 1);
    }

    @Test
    void aRefusalHoldsBackItsKeyOnlyWhereItsMessageGoes() {
        lab.create("a", "mail", "created");
        lab.create("b", "audit", "created", "paid", "shipped");
        lab.create("b", "stock", "counted");
        lab.lose("a");
        List<DeferredOperation> rows =
                List.of(
                        published("created", "k"),
                        published("paid", "k"),
                        published("shipped", "other"),
                        published("counted", "k"));

        assertThat(lab.client("b").transactions().deliver(rows))
                .containsOnlyKeys(rows.get(0).id(), rows.get(1).id());
    }

    private DeferredOperation published(String topic, String key) {
        return deferred.publish(
                Publication.on(topic)
                        .guarantee(Guarantee.AT_LEAST_ONCE)
                        .copies(CopyOptions.NONE.orderingKey(key)));
    }

    @Test
    void aRefusedStartHoldsBackOnlyTheSignalsForItsWorkflow() {
        RpcRequest start = RpcRequest.of(Command.of("pay", "missing")).requestId("at-a");
        lab.await(lab.client("a").rpc().submitAsync(start));
        lab.pass(1_000);
        lab.lose("a");
        List<DeferredOperation> rows =
                List.of(
                        deferred.call(start),
                        deferred.call(WorkflowFunctions.carrier("at-a", "paid", 1)),
                        deferred.call(WorkflowFunctions.carrier("other", "paid", 1)));

        assertThat(lab.blocking(() -> lab.client("b").transactions().deliver(rows)))
                .containsOnlyKeys(rows.get(0).id(), rows.get(1).id());
    }

    @Test
    void aRefusedInvalidationFailsNoOtherRow() {
        lab.at("b").create(QueueSpec.named("q"));
        lab.node("b").cache().close();
        DeferredOperation refused =
                deferred.invalidate("prices", DeferredOperation.Scope.KEY, "tea");

        assertThat(lab.client("b").transactions().deliver(List.of(row(0), refused, row(1))))
                .containsOnlyKeys(refused.id());
        assertThat(lab.waiting("b", "q")).containsExactly(0, 1);
    }

    @Test
    void aRowIsNotParkedForAnOwnerThatIsAwaySoAnyNodeMaySendItLater() {
        lab.at("a").create(QueueSpec.named("q"));
        lab.lose("a");
        DeferredOperation row = row(0);
        assertThat(deliver("b", row).get(row.id()).details()).containsEntry("uncertain", false);

        lab.rejoin("a");
        assertThat(deliver("c", row)).isEmpty();
        lab.pass(2_000);
        assertThat(lab.waiting("a", "q")).containsExactly(0);
    }
}
