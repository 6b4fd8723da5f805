package io.mpreg.engine.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.engine.consensus.HeapDisk;
import io.mpreg.engine.queue.cluster.HeapQueueDisk;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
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

    @AfterEach
    void stop() {
        lab.close();
    }

    private void revert(boolean handsOver) {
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
        lab.settle();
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
        revert(handsOver);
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
        revert(false);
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
}
