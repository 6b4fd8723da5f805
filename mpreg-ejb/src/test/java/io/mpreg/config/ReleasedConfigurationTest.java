package io.mpreg.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A configuration that the released version accepted does not conflict with newer defaults. */
class ReleasedConfigurationTest {

    private static final String FRAME = "mpreg.transport.max-frame";
    private static final String PAYLOAD = "mpreg.transport.max-payload";

    @Test
    void theDefaultPayloadLimitFollowsASmallerFrameLimit() {
        assertThat(maxPayload(Map.of(FRAME, "8MiB"))).isEqualTo(8 << 20);
        assertThat(maxPayload(Map.of(FRAME, "100MiB"))).isEqualTo(maxPayload(Map.of()));
    }

    @Test
    void aConfiguredPayloadLimitAboveTheFrameLimitIsRefused() {
        assertThatThrownBy(() -> maxPayload(Map.of(FRAME, "8MiB", PAYLOAD, "9MiB")))
                .hasMessageContainingAll(FRAME, PAYLOAD);
    }

    private static int maxPayload(Map<String, String> values) {
        return NodeConfiguration.read(key -> Optional.ofNullable(values.get(key)))
                .node()
                .gate()
                .maxPayload();
    }
}
