package io.mpreg.engine.rpc.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.Ref;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.engine.queue.cluster.OwnerSteps;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A command can wait for an event of a queue on another node. */
class QueueEventsOfOtherNodesTest {
    private final OwnerSteps lab = new OwnerSteps(1);

    @AfterEach
    void stop() {
        lab.close();
    }

    @Test
    void aCommandGetsTheMessageThatAThirdNodeHasAcknowledged() {
        for (int replicas : List.of(1, 3)) {
            String queue = "q" + replicas;
            lab.at("a").create(QueueSpec.builder(queue).replicas(replicas).build());
            lab.consume("c", ConsumerSpec.of(queue));
            String caller = lab.owner("a", queue).equals("b") ? "a" : "b";
            var result =
                    lab.client(caller)
                            .rpc()
                            .executeAsync(
                                    RpcRequest.of(
                                            Command.of(
                                                    "x",
                                                    "mpreg.echo",
                                                    Ref.event(
                                                            "mpreg.queue."
                                                                    + queue
                                                                    + ".completed"))));
            lab.at(caller).send(queue, 7);
            assertThat(lab.await(result).result("x")).hasToString("7");
        }
    }
}
