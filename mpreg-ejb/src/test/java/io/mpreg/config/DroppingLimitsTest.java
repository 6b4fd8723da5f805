package io.mpreg.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.MpregConfigException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DroppingLimitsTest {
    private static NodeConfiguration read(String key, String value) {
        return NodeConfiguration.read(asked -> Optional.of(value).filter(any -> asked.equals(key)));
    }

    @ParameterizedTest
    @CsvSource({
        "mpreg.queue.max-dead-letters, 10000, oldest dead letters",
        "mpreg.queue.max-fan-out, 50, drops the copies",
        "mpreg.queue.group-time, 1d, deletes a group",
        "mpreg.pubsub.durable-time, 1d, deletes a persistent name",
        "mpreg.pubsub.durable-time, 0, deletes a persistent name",
        "mpreg.rpc.durable-time, 1d, drops a confirmed call"
    })
    void aLimitSaysWhatItDropsAndAWordDropsNothing(String key, String limit, String loss) {
        assertThat(read(key, limit).notices())
                .singleElement()
                .asString()
                .contains(key + " = '" + limit + "'", loss, "set it to never");
        for (String word : List.of("never", " Never ", "OFF", "none", "unlimited", "no limit")) {
            assertThat(read(key, word).node()).isEqualTo(read(key, "").node());
            assertThat(read(key, word).notices()).isEmpty();
        }
        for (String wrong : List.of("nevr", "-1")) {
            assertThatThrownBy(() -> read(key, wrong))
                    .isInstanceOf(MpregConfigException.class)
                    .hasMessageContainingAll(key, "or never");
        }
    }
}
