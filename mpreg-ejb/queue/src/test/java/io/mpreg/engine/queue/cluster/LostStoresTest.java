package io.mpreg.engine.queue.cluster;

import static io.mpreg.engine.queue.cluster.LostStores.GRACE_MS;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LostStoresTest {
    private final LostStores stores = new LostStores();

    @Test
    void aDroppedNodeIsLostAfterADay() {
        assertThat(stores.isLost("a", 5)).isFalse();
        assertThat(stores.isLost("a", 4 + GRACE_MS)).isFalse();
        assertThat(stores.isLost("a", 5 + GRACE_MS)).isTrue();
    }

    @Test
    void aForgottenNodeIsLostAtOnceAndUntilItReturns() {
        stores.forgotten("a");
        assertThat(stores.isLost("a", 0)).isTrue();
        stores.returned("a");
        assertThat(stores.isLost("a", 0)).isFalse();
    }
}
