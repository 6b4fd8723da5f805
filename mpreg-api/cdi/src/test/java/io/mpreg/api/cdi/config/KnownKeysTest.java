package io.mpreg.api.cdi.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Misspelt keys are detected, whichever source sets them. */
class KnownKeysTest {

    private final KnownKeys keys =
            new KnownKeys("mpreg.", List.of("mpreg.queue.max-depth", "mpreg.queue.max-bytes"));

    private List<String> unknown(String... names) {
        return keys.unknown(List.of(names)).stream()
                .map(key -> key.name() + " -> " + key.nearest().orElse("?"))
                .toList();
    }

    @Test
    void environmentVariablesOfKnownKeysAreKnown() {
        assertThat(unknown("MPREG_QUEUE_MAX_DEPTH", "mpreg.queue.max.depth")).isEmpty();
        assertThat(unknown("mpreg_queue_max_depth", "mpreg.queue.max-depth")).isEmpty();
    }

    @Test
    void misspeltOnesAreNamedOnceWithTheNearestKnown() {
        assertThat(unknown("MPREG_QUEUE_MAXDEPT", "mpreg.queue.maxdept"))
                .containsExactly("MPREG_QUEUE_MAXDEPT -> MPREG_QUEUE_MAX_DEPTH");
        assertThat(unknown("mpreg.queue.max.depth"))
                .containsExactly("mpreg.queue.max.depth -> mpreg.queue.max-depth");
        assertThat(unknown("mpreg.something.else")).containsExactly("mpreg.something.else -> ?");
    }

    @Test
    void unrelatedVariablesAreIgnored() {
        // Kubernetes does so for a service with the name "mpreg".
        assertThat(
                        unknown(
                                "MPREG_SERVICE_HOST",
                                "mpreg.service.host",
                                "MPREG_SERVICE_PORT",
                                "MPREG_PORT",
                                "MPREG_PORT_9080_TCP_ADDR",
                                "HOME"))
                .isEmpty();
    }
}
