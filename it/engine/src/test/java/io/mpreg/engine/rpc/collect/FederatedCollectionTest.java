package io.mpreg.engine.rpc.collect;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.MpregClient;
import io.mpreg.api.federation.FederationRule;
import io.mpreg.api.topic.Publication;
import io.mpreg.engine.node.SimulatedFederation;
import io.mpreg.engine.rpc.spi.AwaitedTopics;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.VirtualTime;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class FederatedCollectionTest {

    @Test
    void aPublicationOfAnotherClusterReachesAWaitAsSoonAsThatIsConfirmed() {
        try (SimulatedFederation lab = new SimulatedFederation(1)) {
            lab.start("west", SimulatedFederation.linked("east"));
            MpregClient east =
                    lab.start(
                            "east",
                            SimulatedFederation.linked(
                                    "west", FederationRule.of("orders", "orders.#")));
            lab.advance(5_000);
            VirtualTime time = lab.time();
            Platform platform =
                    new Platform(
                            time, time, task -> time.schedule(Duration.ZERO, task), Thread::new);
            AwaitedTopics topics = CollectedTopics.own(Wait.source(lab.node("west")), platform);
            topics.start();
            Wait wait = new Wait("orders.17.paid", lab.node("west"), time.millis());

            topics.add(wait)
                    .thenRun(
                            () ->
                                    east.topics()
                                            .publish(Publication.on("orders.17.paid").payload(1)));
            lab.advance(1_000);

            assertThat(wait.got).containsExactly("1");
        }
    }
}
