package io.mpreg.engine.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.engine.consensus.HeapDisk;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/**
 * The stored form of the registry. The sample has the journals of two voters, with snapshots, logs
 * and copies; one has made a provisional queue after the other's crash. Never write it anew.
 */
class RegistryFormatTest {
    @Test
    void aRegistryOfTheFirstVersionOpens() throws IOException {
        try (RegistrySteps lab = new RegistrySteps(2)) {
            for (String node : new String[] {"a", "b"}) {
                lab.registryDisk(
                        node,
                        new HeapDisk(256 << 10).load("/cluster/registry-version-1.csv", node));
            }
            lab.form("a", "b").pass(6_000);

            lab.assertOneRegistry();
            assertThat(lab.at("b").list()).containsExactly("orders", "provisional");
            assertThat(lab.at("b").info("orders").orElseThrow().settings().maxRetries())
                    .isEqualTo(9);
            assertThat(lab.application("b").routing().policies())
                    .anyMatch(one -> one.policy().name().equals("near"));
            // The sample also has a definition of a kind that no node uses.
            assertThat(lab.publish("b", "orders.eu", 1).queues()).containsExactly("orders");
            assertThat(lab.drain("b", "orders", "billing")).containsExactly(1);
            assertThat(lab.drain("b", "orders", "audit")).containsExactly(1);
        }
    }
}
