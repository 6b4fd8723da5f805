package example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.mpreg.api.MpregClient;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.test.ClusterNode;
import io.mpreg.test.MpregClusterTest;
import io.mpreg.test.TestCluster;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two nodes with a witness. */
@Tag("slow")
@MpregClusterTest(
        nodes = 2,
        config = "mpreg.cluster.witness=jdbc/shop",
        beans = PairTest.Shipping.class)
class PairTest {

    @ApplicationScoped
    static class Shipping {
        @Inject MpregClient mpreg;

        @MpregConsumer(queue = "parcels")
        void ship(int parcel) {
            mpreg.counters().increment("shipped");
        }
    }

    @Test
    void eachNodeTakesOverInTurn(TestCluster cluster, MpregClient mpreg) {
        int sent = 0;
        for (ClusterNode node : cluster.nodes()) {
            mpreg.queues().send("parcels", QueueMessage.of(sent++).delay(Duration.ofSeconds(1)));
            node.kill();
            cluster.advance(Duration.ofSeconds(10));
            mpreg.queues().send("parcels", sent++);
            cluster.settle();

            assertThat(mpreg.counters().get("shipped")).isEqualTo(sent);
            node.restart();
        }
    }

    @Test
    void oneSideOfACutGoesOnAndTheOtherCatchesUp(TestCluster cluster, MpregClient mpreg) {
        cluster.node("a").isolate();
        cluster.advance(Duration.ofSeconds(10));
        List<ClusterNode> winners =
                cluster.nodes().stream()
                        .filter(
                                node ->
                                        catchThrowable(
                                                        () ->
                                                                node.client()
                                                                        .counters()
                                                                        .increment("n"))
                                                == null)
                        .toList();
        assertThat(winners).hasSize(1);

        cluster.heal();
        winners.get(0).kill();
        cluster.advance(Duration.ofSeconds(10));

        assertThat(mpreg.counters().get("n")).isEqualTo(1);
    }
}
