package io.mpreg.engine.federation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.mpreg.api.federation.FederationClient;
import io.mpreg.api.federation.FederationKind;
import io.mpreg.api.federation.FederationRule;
import io.mpreg.api.federation.FederationStatus;
import io.mpreg.api.federation.HopStrategy;
import io.mpreg.engine.federation.spi.FederationSettings;
import io.mpreg.engine.federation.spi.NeighbourSettings;
import io.mpreg.engine.node.ThreadedNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The federation's client gives the same answers in the node's JVM and over the protocol. */
class FederationOperationsTest {

    private static final FederationRule RULE =
            FederationRule.of("strong", "quake.#")
                    .to("us")
                    .kinds(FederationKind.PUBSUB)
                    .priority(-3)
                    .strategy(HopStrategy.REDUNDANT_PATHS)
                    .mapPrefix("quake", "eu");

    @TempDir Path data;

    @Test
    void rulesPlanAndBreakersCrossTheProtocol() {
        FederationSettings settings =
                FederationSettings.of(Map.of("us", NeighbourSettings.of()), List.of());
        try (ThreadedNode node =
                ThreadedNode.withClients(data, plain -> plain.federated(settings))) {
            node.node
                    .federation()
                    .orElseThrow()
                    .start((cluster, url, listener) -> new CompletableFuture<>());
            FederationClient remote = node.bridged.federation();
            eventually(() -> remote.status().gateway().equals("n"));

            assertThat(remote.put(RULE.enabled(false))).isTrue();
            assertThat(remote.put(RULE)).isFalse();
            assertThat(remote.rules()).containsExactly(RULE);
            eventually(() -> remote.plan().text().contains("rule strong"));
            assertThatThrownBy(() -> remote.put(RULE.to("c"))).hasMessageContaining("would loop");

            remote.openBreaker("us");
            eventually(() -> remote.status().links().get(0).breaker().equals("OPEN"));
            remote.resetBreaker("us");
            eventually(() -> remote.status().links().get(0).breaker().equals("CLOSED"));
            eventually(() -> remote.status().equals(node.direct.federation().status()));
            assertThatThrownBy(() -> remote.openBreaker("su"))
                    .hasMessageContaining("its links are [us]");

            assertThat(remote.remove("strong")).isTrue();
            assertThat(remote.remove("strong")).isFalse();
        }
    }

    @Test
    void anIsolatedClusterSaysHowToFederateIt() {
        try (ThreadedNode node = ThreadedNode.withClients(data)) {
            FederationClient remote = node.bridged.federation();
            assertThat(remote.status()).isEqualTo(FederationStatus.disabled("c"));
            assertThat(remote.plan().clusters()).containsExactly("c");
            assertThatThrownBy(() -> remote.put(RULE))
                    .hasMessageContaining("mpreg.federation.link.<cluster>");
        }
    }

    private static void eventually(Callable<Boolean> condition) {
        await().pollInterval(Duration.ofMillis(5)).atMost(Duration.ofMinutes(1)).until(condition);
    }
}
