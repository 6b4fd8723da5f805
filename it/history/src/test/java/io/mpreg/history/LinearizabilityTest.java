package io.mpreg.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.history.Register.CompareAndSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** The checker accepts exactly the histories that a sequential order explains. */
class LinearizabilityTest {
    private final History<CompareAndSet, Long> history = new History<>();

    private History<CompareAndSet, Long>.Call set(long expected, long value) {
        return history.invoke(new CompareAndSet(expected, value));
    }

    private void read(long value) {
        set(-1, -1).returned(value);
    }

    private Linearizability.Verdict verdict() {
        return Linearizability.check(new Register(), history);
    }

    @Test
    void overlappingOperationsMayTakeEffectInEitherOrder() {
        var second = set(1, 2);
        var first = set(0, 1);
        second.returned(1L);
        first.returned(0L);
        assertThat(verdict()).isEqualTo(new Linearizability.Verdict(true, 2, 0, ""));
    }

    @Test
    void twoWinnersAreRejected() {
        var one = set(0, 1);
        set(0, 2).returned(0L);
        one.returned(0L);
        assertThat(verdict().explanation()).contains("return 2", "value=1] -> 0");
    }

    @Test
    void aStaleReadIsRejected() {
        set(0, 1).returned(0L);
        read(0);
        assertThat(verdict().linearizable()).isFalse();
    }

    @Test
    void anIndefiniteOperationTakesEffectLateOrNeverButNotTwice() {
        set(0, 1);
        set(0, 7);
        read(0);
        set(1, 0).returned(1L);
        assertThat(verdict()).isEqualTo(new Linearizability.Verdict(true, 4, 2, ""));
        read(1);
        assertThat(verdict().linearizable()).isFalse();
    }

    @Test
    void anEffectBeforeItsInvocationIsRejected() {
        read(1);
        set(0, 1);
        assertThat(verdict().linearizable()).isFalse();
    }

    @Test
    void anEffectOfARefusedOperationIsRejected() {
        set(0, 1).refused();
        read(1);
        assertThat(verdict().linearizable()).isFalse();
    }

    @Test
    void oneFaultInALongHistoryIsFound() {
        Random random = new Random(1);
        List<Runnable> returns = new ArrayList<>();
        for (long value = 0; value < 3000; value++) {
            long found = value;
            var call = set(value, value + 1);
            returns.add(() -> call.returned(found));
            if (returns.size() == 8) {
                returns.remove(random.nextInt(8)).run();
            }
        }
        assertThat(verdict().linearizable()).isTrue();
        read(2900);
        assertThat(verdict().linearizable()).isFalse();
    }
}
