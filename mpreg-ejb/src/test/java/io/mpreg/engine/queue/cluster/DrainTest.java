package io.mpreg.engine.queue.cluster;

import static io.mpreg.engine.queue.cluster.OwnerLab.fails;
import static io.mpreg.engine.queue.cluster.OwnerLab.numbers;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.engine.node.LocalNode;
import io.mpreg.engine.node.NodeDeparture;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** An operator drains a node. */
class DrainTest {

    @AutoClose private final OwnerLab lab = new OwnerLab(1, "mpreg.queue.hand-over-time", "0s");

    @Test
    void aDrainedNodeHasNothingLeftUntilItResumes() {
        LocalNode node = lab.nodes.node("a");
        lab.create("a", "q");
        lab.send("a", "q", 0, 10);
        lab.at("a").create(QueueSpec.builder("r").replicas(3).build());
        lab.nodes.client("a").replicas().place("r", OwnerLab.IDS, Optional.of("a"));
        lab.pass(2_000);
        assertThat(node.departure().remains().groups()).hasSize(1);

        node.departure().drain();
        lab.pass(4_000);
        lab.create("a", "later");

        assertThat(node.departure().remains())
                .isEqualTo(
                        new NodeDeparture.Remains(false, 0, Map.of(), List.of(), false, List.of()));
        assertThat(node.isReady()).isFalse();
        assertThat(lab.waiting("a", "q")).isEqualTo(numbers(0, 10));
        assertThat(lab.owner("b", "later")).isNotEqualTo("a");
        assertThat(fails(ErrorCode.CONFLICT, lab.nodes.node("b").departure()::drain))
                .hasMessageContaining("'a' is draining");

        node.departure().resume();
        lab.pass(1_000);
        lab.create("a", "again");

        assertThat(node.isReady()).isTrue();
        assertThat(lab.owner("b", "again")).isEqualTo("a");
        lab.nodes.node("b").departure().drain();
    }

    @Test
    void aServerThatResumesEndsNoDrainButARestartDoes() {
        LocalNode node = lab.nodes.node("a");
        node.departure().drain();
        lab.pass(2_000);
        node.prepareToLeave();
        node.stay();
        lab.create("a", "q");
        assertThat(lab.owner("b", "q")).isNotEqualTo("a");

        lab.nodes.stop("a");
        lab.start("a");
        lab.pass(2_000);

        assertThat(lab.nodes.node("a").isReady()).isTrue();
        lab.nodes.node("b").departure().drain();
    }
}
