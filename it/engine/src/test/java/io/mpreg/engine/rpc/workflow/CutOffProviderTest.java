package io.mpreg.engine.rpc.workflow;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.workflow.WorkflowState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** A provider that is cut off cannot say that its try still runs. */
class CutOffProviderTest extends ClusterFixture {
    @Test
    void theUndoWaitsForTheTimeoutOfItsTry() {
        start();
        List<String> effects = new ArrayList<>();
        rpc("b").register(
                        FunctionSpec.named("book"),
                        call -> {
                            lab.platform("b")
                                    .timers()
                                    .schedule(
                                            Duration.ofSeconds(25), () -> effects.add("late book"));
                            return new CompletableFuture<>();
                        });
        rpc("a").register(FunctionSpec.named("unbook"), call -> effects.add("unbook"));
        lab.pass(300);
        submit(
                "a",
                "trip",
                Command.of("book", "book").compensate("unbook"),
                Command.of("fail", "mpreg.fail"));
        lab.pass(300);
        rpc("a").register(FunctionSpec.named("book"), call -> effects.add("book"));

        lab.isolate("b");
        lab.pass(120_000);

        assertThat(effects).containsExactly("book", "late book", "unbook");
        assertThat(status("trip").info().state()).isEqualTo(WorkflowState.COMPENSATED);
    }
}
