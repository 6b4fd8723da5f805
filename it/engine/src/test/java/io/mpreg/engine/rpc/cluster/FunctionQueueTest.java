package io.mpreg.engine.rpc.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.engine.registry.RegistrySteps;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The queue of a function by topic, through crashes of its providers' nodes. */
@Tag("slow")
class FunctionQueueTest {
    private static final FunctionSpec BILL = FunctionSpec.named("bill").topics("orders");

    @Test
    void publicationsGoOnWhileTheOnlyCopyIsAway() {
        try (RegistrySteps nodes = new RegistrySteps(1).form("a", "b", "c")) {
            nodes.application("a").rpc().register(BILL, call -> new CompletableFuture<>());
            nodes.publish("b", "orders", 1);
            nodes.kill("a");
            nodes.publish("b", "orders", 2);
            nodes.pass(60_000);
            nodes.publish("c", "orders", 3);
            nodes.start("a");
            List<Integer> calls = new ArrayList<>();
            nodes.application("a")
                    .rpc()
                    .register(BILL, call -> calls.add(call.arg(0, Integer.class)));
            nodes.pass(30_000);

            assertThat(calls).containsExactlyInAnyOrder(1, 2, 3);
        }
    }

    @Test
    void aCallThatKeepsKillingItsNodeBecomesADeadLetter() {
        try (RegistrySteps nodes = new RegistrySteps(1).form("a")) {
            nodes.application("a").rpc().register(BILL, call -> 0).close();
            nodes.publish("a", "orders", 1);
            AtomicInteger calls = new AtomicInteger();
            for (int starts = 0; starts < 14; starts++) {
                nodes.application("a")
                        .rpc()
                        .register(
                                BILL,
                                call -> {
                                    calls.incrementAndGet();
                                    return new CompletableFuture<>();
                                });
                nodes.pass(10_000);
                nodes.kill("a");
                nodes.start("a");
            }
            nodes.pass(10_000);

            assertThat(calls).hasValueBetween(11, 12);
            assertThat(
                            nodes.application("a")
                                    .queues()
                                    .deadLetters("mpreg.durable.function.bill", 2))
                    .hasSize(1);
        }
    }
}
