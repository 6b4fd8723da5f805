package io.mpreg.engine.federation;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.MpregClient;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A distant cluster on a route once hid the other nodes of the own cluster. */
class RouteToNodesAndClustersTest extends FederationFixture {

    @Test
    void aFederatedTopicStillReachesTheOtherNodesOfBothClusters() {
        List.of("a-1", "a-2").forEach(node -> start(node, "b-1", QUAKES));
        List.of("b-1", "b-2").forEach(node -> start(node, "a-1", QUAKES));
        world.advance(6_000);
        bind("b-2", "archive", "quakes.#");
        List<List<Integer>> got =
                Stream.of("a-1", "a-2", "b-1", "b-2")
                        .map(node -> subscribe(node, "quakes.#"))
                        .toList();

        MpregClient a = world.client("a-2");
        a.topics().publish("quakes.strong", 0);
        a.topics().publish(sure(1));
        a.queues().sendVia("quakes.strong", 2);
        world.advance(100);

        assertThat(got).containsOnly(List.of(0, 1));
        assertThat(waiting("b-2", "archive")).containsExactly(1, 2);
    }
}
