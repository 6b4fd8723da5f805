package io.mpreg.engine.cache.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Replicas diverged permanently when they had too few tombstones. A node that had forgotten a write
 * accepted the previous one from a lagging peer (seed 2713 and most others), or from a peer that
 * had also evicted the later write (7529, 13031). The nodes then had the same progress, and they
 * compared only progress, not content.
 */
class ValueThatCameBackTest {

    @ParameterizedTest
    @ValueSource(
            longs = {
                597, 1476, 2713, 4858, 7529, 8945, 10496, 11115, 13031, 15678, 15942, 17694, 18897,
                19666, 19959
            })
    void nodesAgree(long seed) {
        assertThat(Agreement.replicated(seed).disagreements()).isEmpty();
    }

    /** Invalidation by tag dropped entries in an order that depended on memory addresses. */
    @Test
    void aSeedSaysWhatHappens() {
        assertThat(Agreement.replicated(1476)).isEqualTo(Agreement.replicated(1476));
    }
}
