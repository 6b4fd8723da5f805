package io.mpreg.engine.queue.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.stream.StreamInfo;
import io.mpreg.api.stream.StreamPosition;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The groups of a stream at its owner, and their names in the registry. */
class SharedStreamGroupsTest {

    private static final QueueSpec STREAM =
            QueueSpec.builder("s").retainTime(Duration.ofDays(1)).build();

    private final OwnerSteps lab = new OwnerSteps(1);

    @AfterEach
    void stop() {
        lab.close();
    }

    private List<StreamInfo.Group> groups() {
        return lab.at("b").info("s").orElseThrow().stream().orElseThrow().groups();
    }

    @Test
    void theRegistryDoesNotBringADeletedGroupBack() {
        lab.at("a").create(STREAM);
        lab.at("a").seek("s", "g", StreamPosition.FIRST);
        lab.pass(3_000);
        lab.isolate("a");
        assertThat(lab.at("a").deleteGroup("s", "g")).isTrue();
        lab.lose("a");
        lab.heal();
        lab.rejoin("a");
        lab.pass(5_000);
        assertThat(groups()).isEmpty();

        lab.send("b", "s", 0, 2);
        List<Integer> got =
                lab.consume("c", ConsumerSpec.of("s").group("g").from(StreamPosition.offset(1)));
        lab.pass(5_000);
        assertThat(got).containsExactly(1);
        assertThat(groups()).containsExactly(new StreamInfo.Group("g", 2, 0, 0));
    }

    @Test
    void aQueueIsAStreamWhenAnotherNodesChangeReturns() {
        lab.create("a", "s");
        List<Integer> got = lab.consume("c", ConsumerSpec.of("s").group("g"));
        lab.send("b", "s", 0, 2);
        lab.at("b").configure(STREAM);
        assertThat(lab.send("b", "s", 2, 3).get(0).offset()).hasValue(0);
        lab.pass(1_000);
        assertThat(got).containsExactly(0, 1, 2);
    }
}
