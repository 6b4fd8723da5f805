package io.mpreg.engine.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The speed and the cost of gossip in large clusters, on virtual time. */
@Tag("slow")
class GossipSimulationTest {
    @Test
    void aDeltaThatNobodyReceivedReachesFiftyNodesWithinThreeRounds() {
        SimulatedMembers members = new SimulatedMembers(1, 50);
        int slowest = 0;
        for (int i = 0; i < 50; i++) {
            members.network.intercept((from, to, message) -> null);
            members.get(i).put("k", "v");
            members.advance(6);
            members.network.intercept((from, to, message) -> message);
            assertThat(members.agree()).isFalse();
            slowest = Math.max(slowest, members.converge());
            members.advance(i * 37L);
        }
        System.out.println(
                "SIMULATION convergence at 50 nodes after a delta lost for all: at most "
                        + slowest / 1000.0
                        + " rounds");
        assertThat(slowest).isLessThanOrEqualTo(3_000);
    }

    @Test
    void trafficPerNodeDoesNotGrowWithTheCluster() {
        assertThat(bytesPerNodeAndSecond(200)).isLessThan(bytesPerNodeAndSecond(50) * 11 / 10);
    }

    private static long bytesPerNodeAndSecond(int size) {
        SimulatedMembers members = new SimulatedMembers(2, size);
        members.advance(3_000);
        long before = members.network.bytes();
        for (int change = 0; change < 200; change++) {
            members.get(change % size).put("orders.region.*", "v" + change);
            members.advance(100);
        }
        assertThat(members.agree()).isTrue();
        long rate = (members.network.bytes() - before) / size / 20;
        System.out.println(
                "SIMULATION traffic at "
                        + size
                        + " nodes and 10 changes a second: "
                        + rate
                        + " bytes per node and second");
        return rate;
    }
}
