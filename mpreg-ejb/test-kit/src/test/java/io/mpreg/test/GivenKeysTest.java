package io.mpreg.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.config.NodeConfiguration;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GivenKeysTest {
    @Test
    void everyDefaultMayBeWrittenDown() {
        NodeConfiguration usual = new GivenKeys(Map.of()).configuration();
        Map<String, String> all = new HashMap<>(Map.of("mpreg.client.url", ""));
        usual.operator().settings().forEach(one -> all.put(one.key(), one.value()));

        assertThat(new GivenKeys(all).node()).isEqualTo(usual.node());
    }

    @ParameterizedTest
    @CsvSource({
        "mpreg.node.data-dir, elsewhere",
        "mpreg.client.url, ws://127.0.0.1/mpreg/ws",
        "mpreg.cluster.failureTimeout, 9s",
        "mpreg.cluster.failure-timeout, soon",
        "mpreg.cluster.gossip-interval, 9s"
    })
    void anotherValueForFilesOrSocketsIsRefused(String key, String value) {
        assertThatThrownBy(() -> new GivenKeys(Map.of(key, value)).node())
                .hasMessageContaining(key + " cannot be set");
    }
}
