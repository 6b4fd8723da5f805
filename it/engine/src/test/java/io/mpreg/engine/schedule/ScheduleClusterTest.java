package io.mpreg.engine.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Payload;
import io.mpreg.api.schedule.ScheduleClient;
import io.mpreg.api.schedule.ScheduleInfo;
import io.mpreg.api.schedule.ScheduleSpec;
import io.mpreg.engine.RecordCopy;
import io.mpreg.engine.cluster.spi.ClusterSettings;
import io.mpreg.engine.cluster.spi.WithoutMajority;
import io.mpreg.engine.node.SimulatedNodes;
import io.mpreg.engine.queue.cluster.OwnerSteps;
import io.mpreg.engine.system.NodeSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Schedules that are changed on one node of several. */
class ScheduleClusterTest {

    private static final ScheduleSpec TICK =
            ScheduleSpec.of("tick").every(Duration.ofSeconds(1)).queue("jobs");

    private final SimulatedNodes nodes =
            new SimulatedNodes(1, Path.of("unused"), ScheduleClusterTest::serving)
                    .inMemory()
                    .start("a", "b", "c");

    private static NodeSettings serving(NodeSettings all) {
        ClusterSettings cluster =
                RecordCopy.of(all.cluster()).with("withoutMajority", WithoutMajority.SERVE).build();
        return RecordCopy.of(all).with("cluster", cluster).build();
    }

    @AfterEach
    void stop() {
        nodes.close();
    }

    private ScheduleClient at(String node) {
        return nodes.client(node).schedules();
    }

    @Test
    void aScheduleThatEveryNodeDeclaresFiresOnceAndPausesEverywhere() {
        OwnerSteps.IDS.forEach(node -> at(node).declare("shop", List.of(TICK)));
        nodes.advance(Duration.ofMillis(3_500));
        at("b").pause("tick");
        at("c").declare("shop", List.of(TICK));
        nodes.advance(Duration.ofSeconds(3));

        assertThat(nodes.client("c").queues().browse("jobs", 9)).hasSize(3);
        assertThat(at("a").list())
                .isEqualTo(at("c").list())
                .allMatch(ScheduleInfo::paused)
                .hasSize(1);
    }

    @Test
    void aLaterDefinitionFromAMinorityKeepsThePauseOfTheMajority() {
        nodes.network().isolate("c");
        nodes.advance(Duration.ofSeconds(6));
        at("a").put(TICK);
        at("a").pause("tick");
        nodes.advance(Duration.ofSeconds(1));
        at("c").put(TICK.payload(2));
        nodes.advance(Duration.ofSeconds(3));
        nodes.network().heal();
        nodes.advance(Duration.ofSeconds(8));

        ScheduleInfo merged = at("b").find("tick").orElseThrow();
        assertThat(merged.spec().payload()).isEqualTo(Payload.json("2"));
        assertThat(merged.paused()).isTrue();
        assertThat(nodes.client("b").queues().info("jobs")).isEmpty();
    }
}
