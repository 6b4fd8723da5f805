package io.mpreg.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.MpregConfigException;
import io.mpreg.engine.queue.spi.ReplicaSettings;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The key of the witness, and its effect on the replicas. */
class WitnessKeyTest {
    @Test
    void queuesWithoutARuleGetAuto() {
        assertThat(replicas("", "").isAuto("orders")).isFalse();
        assertThat(replicas("jdbc/shop", "").isAuto("orders")).isTrue();
        assertThat(replicas("jdbc/shop", "1").isAuto("orders")).isFalse();
        assertThat(replicas("jdbc/shop", "scratch.#=1").isAuto("orders")).isTrue();
        assertThat(replicas("jdbc/shop", "scratch.#=1").isAuto("scratch.a")).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"jdbc/shop", " java:/jdbc/shop\t", "java:jboss/datasources/ShopDS"})
    void aJndiNameIsTaken(String name) {
        assertThat(read(name, "").fabric().witness()).contains(name.strip());
        assertThat(read(name, "").fabric().isClustered()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "true",
                "Off",
                "none",
                "\"jdbc/shop\"",
                "jdbc/shop # the witness",
                "jdbc:postgresql://db/shop?password=hidden",
                "'postgres://shop:hidden@db/shop'"
            })
    void anythingElseIsRefusedWithoutShowingAPassword(String text) {
        assertThatThrownBy(() -> read(text, ""))
                .isInstanceOf(MpregConfigException.class)
                .hasMessageContainingAll("mpreg.cluster.witness", "such as jdbc/shop")
                .hasMessageNotContaining("hidden");
    }

    private static ReplicaSettings replicas(String witness, String rules) {
        return read(witness, rules).node().queue().replication();
    }

    private static NodeConfiguration read(String witness, String rules) {
        Map<String, String> keys =
                Map.of("mpreg.cluster.witness", witness, "mpreg.queue.replicas", rules);
        return NodeConfiguration.read(key -> Optional.ofNullable(keys.get(key)));
    }
}
