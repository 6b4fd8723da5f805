package io.mpreg.engine.topic.table;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Retired items are reclaimed once no reader can see them. */
class EpochReclaimerTest {

    private final List<Integer> reclaimed = new ArrayList<>();
    private final EpochReclaimer epochs = new EpochReclaimer(reclaimed::add);

    @Test
    void nothingIsReclaimedThatAnAnnouncedReaderMaySee() {
        EpochReclaimer.Announcement reader = epochs.join();
        assertThat(epochs.enter(reader)).isTrue();
        assertThat(epochs.enter(reader)).isFalse();
        epochs.retire(7);
        advance(5);
        assertThat(reclaimed).isEmpty();
        reader.pause();
        advance(5);
        assertThat(reclaimed).containsExactly(7);
        assertThat(epochs.waiting()).isZero();
    }

    @Test
    void anOptimisticReaderDetectsReclamation() {
        for (int steps = 0; steps < 5; steps++) {
            reclaimed.clear();
            long begun = epochs.epoch();
            epochs.retire(7);
            advance(steps);
            assertThat(epochs.validate(begun) || !reclaimed.isEmpty())
                    .as("%d steps", steps)
                    .isTrue();
            assertThat(epochs.validate(begun)).as("%d steps", steps).isEqualTo(steps < 2);
            advance(5);
        }
    }

    private void advance(int steps) {
        for (int i = 0; i < steps; i++) {
            epochs.advance();
        }
    }
}
