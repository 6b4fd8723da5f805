package io.mpreg.engine.rpc.workflow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.rpc.Ref;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.spi.WorkflowFunctions;
import io.mpreg.api.workflow.WorkflowQuery;
import io.mpreg.api.workflow.WorkflowState;
import io.mpreg.engine.registry.RegistrySteps;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The signals of transactions that their workflows refuse, on nodes that keep two signals. */
@Tag("slow")
class RefusedSignalsTest extends ClusterFixture {
    private static final String[] KEYS = {
        "mpreg.rpc.durable-calls", "20", "mpreg.queue.replicas", "mpreg.rpc.#=3, unroutable=1"
    };

    private void commitSignal(String id, String name) {
        lab.await(rpc("a").submitAsync(WorkflowFunctions.carrier(id, name, 1)));
    }

    private WorkflowState state(String id) {
        lab.pass(300);
        return lab.await(rpc("a").statusAsync(id)).orElseThrow().state();
    }

    @Test
    void oneNeedsNoRoomAndHoldsUpNoOther() {
        start(KEYS);
        submit("a", "ended", echo("quick", 1));
        submit("a", "w", echo("paid", Ref.signal("paid")));
        commitSignal("x", "paid");
        commitSignal("y", "paid");
        assertThatThrownBy(() -> commitSignal("z", "paid")).hasMessageContaining("MPREG-1429");

        commitSignal("ended", "paid");
        commitSignal("w", "paid");

        assertThat(state("w")).isEqualTo(WorkflowState.SUCCEEDED);
        assertThat(lab.at("c").deadLetters("unroutable", 9))
                .singleElement()
                .asString()
                .contains("has ended");
    }

    /* After a takeover, another node gets the row of the signal again. */
    @Test
    void aRepeatedOneIsOneDeadLetter() {
        start(KEYS);
        lab.at("c").create(QueueSpec.named("unroutable"));
        submit("a", "ended", echo("quick", 1));
        RpcRequest row = WorkflowFunctions.carrier("ended", "paid", 1).requestId("row");

        lab.await(rpc("a").submitAsync(row));
        lab.await(rpc("b").submitAsync(row));
        lab.cutPower("c");
        lab.start("c");
        lab.pass(15_000);
        lab.await(rpc("c").submitAsync(row));
        assertThat(lab.at("c").deadLetters("unroutable", 9)).hasSize(1);

        commitSignal("ended", "paid");
        assertThat(lab.at("c").deadLetters("unroutable", 9)).hasSize(2);
    }

    @ParameterizedTest
    @CsvSource({"3, false", "3, true", "2, false", "2, true"})
    void noneIsKeptWhileTheQueueOfDeadLettersIsAway(int nodes, boolean cut) {
        if (nodes == 3) {
            start(KEYS);
        } else {
            lab = new RegistrySteps(1, KEYS);
            lab.clockOffset("b", Duration.ZERO);
            lab.formPair();
        }
        lab.at("b").create(QueueSpec.named("unroutable"));
        submit("a", "ended", echo("quick", 1));
        if (cut) {
            lab.database().away("b");
            lab.network().isolate("b");
        } else {
            lab.cutPower("b");
        }
        lab.pass(15_000);

        for (int n = 0; n < 5; n++) {
            commitSignal("ended", "paid");
            lab.pass(1_000);
        }
        commitSignal("early", "paid");
        submit("a", "early", echo("paid", Ref.signal("paid")));

        assertThat(state("early")).isEqualTo(WorkflowState.SUCCEEDED);
        assertThat(lab.blocking(() -> rpc("a").workflows(WorkflowQuery.all())).kinds()).isEmpty();
        if (cut) {
            lab.database().repair();
            lab.heal();
        } else {
            lab.start("b");
        }
        lab.pass(15_000);
        assertThat(lab.at("a").deadLetters("unroutable", 9)).hasSize(5);
    }
}
