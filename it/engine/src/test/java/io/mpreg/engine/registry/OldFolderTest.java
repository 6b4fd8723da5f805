package io.mpreg.engine.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.Payload;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.Dedupe;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.transaction.BranchId;
import io.mpreg.api.transaction.BranchState;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.api.transaction.DeferredOperations;
import io.mpreg.api.transaction.EarlyOperations;
import io.mpreg.api.transaction.TransactionClient;
import io.mpreg.api.transaction.TransactionWork;
import io.mpreg.engine.consensus.HeapDisk;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.queue.cluster.HeapQueueDisk;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Node a returns to a snapshot of its machine, after its messages and workflows have been finished.
 */
class OldFolderTest {

    private final RegistrySteps lab = new RegistrySteps(1).form("a", "b", "c");
    private final AtomicInteger calls = new AtomicInteger();
    private final DeferredOperations operations =
            new DeferredOperations(Codecs.plain(), Clock.systemUTC());

    @AfterEach
    void stop() {
        lab.close();
    }

    private void revert(boolean handsOver, Runnable joining) {
        provide();
        lab.send("a", "orders", QueueMessage.of(1));
        lab.at("a").create(QueueSpec.named("empty"));
        submit(Duration.ofSeconds(5));
        lab.pass(2_000);
        HeapDisk registry = lab.backUpRegistry("a");
        HeapQueueDisk queues = lab.disks().queues.get("a").copy();

        assertThat(lab.drain("b", "orders", "readers")).containsExactly(1);
        lab.pass(6_000);
        assertThat(calls).hasValue(1);
        if (handsOver) {
            lab.leave("a");
        } else {
            lab.cutPower("a");
        }
        lab.registryDisk("a", registry);
        lab.disks().queues.put("a", queues);
        lab.launch("a");
        provide();
        joining.run();
    }

    /* A provider that keeps running would recognise the repeated call. */
    private void provide() {
        lab.application("a")
                .rpc()
                .register(FunctionSpec.named("pay"), call -> calls.incrementAndGet());
    }

    private void submit(Duration delay) {
        lab.await(
                lab.application("a")
                        .rpc()
                        .submitAsync(RpcRequest.of(Command.of("step", "pay").delay(delay))));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void nothingIsRepeatedUntilTheOperatorSaysSo(boolean handsOver) {
        revert(handsOver, lab::settle);
        for (int start = 0; start < 2; start++) {
            lab.pass(20_000);
            assertThat(calls).hasValue(1);
            if (handsOver) {
                assertThat(lab.waiting("b", "orders")).as("start %d", start).isEmpty();
            } else {
                assertThatThrownBy(() -> lab.send("b", "orders", QueueMessage.of(2)))
                        .hasMessageContaining("mpreg node resume a");
            }
            assertThat(lab.application("a").monitor().alerts().items())
                    .anyMatch(alert -> alert.toString().contains("2 queues is held back"));
            lab.leave("a");
            lab.launch("a");
            provide();
            lab.settle();
        }

        lab.node("a").queues().ownership().releaseHeldBack();
        lab.pass(5_000);
        assertThat(lab.drain("b", "orders", "readers")).containsExactly(1);
        assertThat(calls).hasValue(2);
        lab.cutPower("a");
        lab.start("a").pass(5_000);
        assertThat(lab.node("a").queues().ownership().heldBack()).isEmpty();
    }

    @Test
    void newWorkGoesOnAndADeletedQueueBeginsAnew() {
        revert(false, lab::settle);
        lab.pass(2_000);
        submit(Duration.ofSeconds(1));
        lab.send("b", "empty", QueueMessage.of(2));
        lab.at("b").delete("orders");
        lab.pass(3_000);
        lab.send("a", "orders", QueueMessage.of(3));

        assertThat(calls).hasValue(2);
        assertThat(lab.drain("b", "empty", "readers")).containsExactly(2);
        assertThat(lab.drain("b", "orders", "readers")).containsExactly(3);
    }

    /* WildFly opens its port only after its applications have started. */
    @Test
    void aNodeThatNobodyCanReachLearnsItFromTheNodeThatItCalls() {
        revert(
                false,
                () -> {
                    lab.network().dial("a", "b");
                    lab.isolate("a");
                });
        lab.pass(30_000);

        assertThat(calls).hasValue(1);
        assertThat(lab.node("a").queues().ownership().heldBack()).containsKey("orders");
    }

    @Test
    void parkedMessagesAndTransactionsAreHeldToo() {
        lab.at("b").create(QueueSpec.builder("far").dedupe(Dedupe.OFF).build());
        lab.send("b", "far", QueueMessage.of(0));
        lab.at("c").create(QueueSpec.named("near"));
        BranchId xid = new BranchId(1, new byte[] {1}, new byte[] {1});
        transactions().branches().prepare(xid, work(operations.send("near", QueueMessage.of(1))));
        lab.cutPower("b");
        lab.pass(8_000);
        execute(operations.send("far", QueueMessage.of(2)));
        lab.cutPower("a", "c");
        lab.launch("a");
        execute(
                EarlyOperations.mark(
                        operations.send("near", QueueMessage.of(3)), Optional.empty()));
        HeapDisk registry = lab.backUpRegistry("a");
        HeapQueueDisk queues = lab.disks().queues.get("a").copy();
        lab.start("b", "c").pass(10_000);
        assertThat(transactions().branches().commit(xid)).isEqualTo(BranchState.COMMITTED);
        lab.pass(1_000);
        assertThat(drainBoth()).containsExactlyInAnyOrder(0, 1, 2, 3);
        lab.pass(3_000);

        lab.cutPower("a", "b", "c");
        lab.registryDisk("a", registry);
        lab.disks().queues.put("a", queues);
        lab.start("a", "b", "c").pass(20_000);

        assertThat(drainBoth()).isEmpty();
        assertThatThrownBy(() -> transactions().branches().commit(xid))
                .hasMessageContaining("mpreg node resume a");
        assertThatThrownBy(() -> execute(operations.send("far", QueueMessage.of(4))))
                .hasMessageContaining("mpreg node resume a");
        assertThat(lab.application("a").monitor().alerts().items())
                .anyMatch(alert -> alert.toString().contains("2 transactions is held back"));

        lab.node("a").queues().ownership().releaseHeldBack();
        transactions().branches().commit(xid);
        lab.pass(5_000);
        assertThat(drainBoth()).containsExactlyInAnyOrder(1, 2, 3);
    }

    private List<Integer> drainBoth() {
        return Stream.of("far", "near")
                .flatMap(queue -> lab.drain("c", queue, "readers").stream())
                .toList();
    }

    private TransactionClient transactions() {
        return lab.application("a").transactions();
    }

    private void execute(DeferredOperation operation) {
        transactions().execute(operations.nextId(), work(operation));
    }

    private static TransactionWork work(DeferredOperation operation) {
        return new TransactionWork(List.of(operation), List.of());
    }

    @Test
    void aLinkQueueNeitherSendsNorGrows() {
        String link = "mpreg.federation.link.far";
        Supplier<QueueClient> own =
                () -> lab.node("a").sessions().detached(Caller.NODE).client().queues();
        own.get().create(QueueSpec.named(link));
        lab.await(own.get().sendAsync(link, QueueMessage.of(Payload.NULL)));
        List<Delivery<Payload>> sent = new ArrayList<>();
        revert(
                false,
                () -> own.get().<Payload>consume(ConsumerSpec.of(link), Payload.class, sent::add));
        lab.pass(10_000);

        assertThat(sent).isEmpty();
        assertThatThrownBy(
                        () -> lab.await(own.get().sendAsync(link, QueueMessage.of(Payload.NULL))))
                .hasMessageContaining("mpreg node resume a");
        lab.node("a").queues().ownership().releaseHeldBack();
        lab.pass(1_000);
        assertThat(sent).hasSize(1);
    }
}
