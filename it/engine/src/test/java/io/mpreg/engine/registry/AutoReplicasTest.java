package io.mpreg.engine.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.queue.Durability;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.RpcRequest;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** {@code mpreg.queue.replicas=auto} on a cluster that grows from one node. */
class AutoReplicasTest {
    private final RegistrySteps lab =
            new RegistrySteps(1, "mpreg.queue.replicas", "scratch=1, Auto").form("a");

    @AfterEach
    void stop() {
        lab.close();
    }

    private int replicas(String id, String queue) {
        return lab.at(id).info(queue).orElseThrow().settings().replicas();
    }

    @Test
    void whatExistsGetsThreeCopiesWithTheThirdNode() {
        lab.create("a", "orders");
        lab.create("a", "scratch");
        lab.at("a").create(QueueSpec.builder("log").retainTime(Duration.ofDays(1)).build());
        lab.at("a").create(QueueSpec.builder("volatile").durability(Durability.MEMORY).build());
        lab.collect("a", "audit", "orders");
        lab.publish("a", "orders", 1);
        lab.start("b").pass(10_000);
        assertThat(replicas("a", "orders")).isEqualTo(1);

        lab.start("c").pass(30_000);
        assertThat(
                        Stream.of("orders", "log", "scratch", "volatile")
                                .map(queue -> replicas("b", queue)))
                .containsExactly(3, 3, 1, 1);
        String workflow =
                lab.blocking(
                        () ->
                                lab.application("a")
                                        .rpc()
                                        .submit(RpcRequest.of(Command.of("step", "later"))));
        lab.cutPower("a");
        lab.pass(10_000);

        assertThat(lab.waiting("b", "orders")).containsExactly(1);
        assertThat(lab.collect("b", "audit", "orders")).containsExactly(1);
        assertThat(lab.blocking(() -> lab.application("b").rpc().status(workflow))).isPresent();
        lab.create("b", "new");
        assertThat(replicas("b", "new")).isEqualTo(3);
    }

    @Test
    void aChangeToOneCopyNamesTheRuleForIt() {
        lab.start("b", "c");
        lab.create("a", "orders");

        assertThatThrownBy(
                        () ->
                                lab.at("a")
                                        .configure(QueueSpec.builder("orders").replicas(1).build()))
                .hasMessageContaining("'orders=1'");
    }

    @Test
    void aCreationWithOneCopyWarnsOfTheKey() {
        Stream.of("orders", "orders", "scratch")
                .forEach(name -> lab.at("a").create(QueueSpec.builder(name).replicas(1).build()));

        assertThat(lab.log.warnings).singleElement().asString().contains("asks for one replica");
    }
}
