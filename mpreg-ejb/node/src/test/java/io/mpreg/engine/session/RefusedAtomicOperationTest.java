package io.mpreg.engine.session;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** An atomic operation with an unknown {@code return} took effect, and was then refused. */
class RefusedAtomicOperationTest {

    @Test
    void aRefusedAtomicOperationChangesNothing() {
        try (SessionNode node = new SessionNode()) {
            WireClient client = node.connect();
            client.ok("cache.put", "region", "r", "key", "n", "value", 1);

            assertThat(
                            client.error(
                                    "cache.atomic",
                                    "region",
                                    "r",
                                    "key",
                                    "n",
                                    "operation",
                                    "INCREMENT",
                                    "value",
                                    1,
                                    "return",
                                    "ALL"))
                    .isEqualTo("MPREG-1400");

            assertThat(client.ok("cache.get", "region", "r", "key", "n"))
                    .containsEntry("value", 1L);
        }
    }
}
