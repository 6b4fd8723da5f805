package io.mpreg.engine.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.rpc.FunctionSpec;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The only provider of a function with topics is on node a. */
@Tag("slow")
class StoredTriggerTest {
    private static final long OVER_FIVE_MINUTES = 320_000;

    private final RegistrySteps lab = new RegistrySteps(1).form("a", "b", "c");
    private final List<Integer> calls = new ArrayList<>();

    @AfterEach
    void stop() {
        lab.close();
    }

    private void provide(String... topics) {
        lab.application("a")
                .rpc()
                .register(
                        FunctionSpec.named("tax").topics(topics),
                        call -> calls.add(call.arg(0, Integer.class)));
        lab.pass(1_000);
    }

    @Test
    void itLastsWhileItsNodeIsAwayOrRunsWithoutIt() {
        provide("orders");
        lab.leave("a");
        lab.publish("b", "orders", 1);
        lab.pass(OVER_FIVE_MINUTES);
        lab.publish("c", "orders", 2);
        lab.start("a");
        lab.publish("a", "orders", 3);
        lab.pass(OVER_FIVE_MINUTES);
        lab.publish("b", "orders", 4);
        provide("orders");
        lab.pass(61_000);

        assertThat(calls).containsExactlyInAnyOrder(1, 2, 3, 4);
    }

    @Test
    void aVersionWithoutTopicsEndsIt() {
        provide("orders");
        lab.leave("a");
        lab.start("a");
        provide();
        lab.publish("b", "orders", 1);
        lab.pass(3_000);

        assertThat(calls).isEmpty();
    }
}
