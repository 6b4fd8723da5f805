package io.mpreg.engine.session.topic;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.OptionalInt;
import java.util.Random;
import org.junit.jupiter.api.Test;

class SubscriptionCreditTest {

    @Test
    void isFilledUpWhenHalfHasLeft() {
        SubscriptionCredit allowance = new SubscriptionCredit(OptionalInt.empty());
        assertThat(allowance.grant(() -> 8)).isEqualTo(8);
        assertThat(allowance.left(3)).isFalse();
        assertThat(allowance.left(1)).isTrue();
        assertThat(allowance.grant(() -> 8)).isEqualTo(4);
    }

    @Test
    void neverExceedsTheCredit() {
        SubscriptionCredit allowance = new SubscriptionCredit(OptionalInt.of(3));
        assertThat(allowance.grant(() -> 8)).isEqualTo(3);
        allowance.left(3);
        assertThat(allowance.grant(() -> 8)).isZero();
        allowance.add(2);
        assertThat(allowance.grant(() -> 8)).isEqualTo(2);
    }

    /** Messages that leave during a grant still count, so an empty window never stalls. */
    @Test
    void doesNotStallWhenTheWindowEmptiesDuringAGrant() {
        for (long seed = 0; seed < 500; seed++) {
            Random random = new Random(seed);
            SubscriptionCredit allowance = new SubscriptionCredit(OptionalInt.empty());
            int[] waiting = new int[1];
            for (int step = 0; step < 100; step++) {
                do {
                    int more =
                            allowance.grant(
                                    () -> {
                                        if (random.nextBoolean()) {
                                            leave(allowance, waiting, random);
                                        }
                                        return 1 + random.nextInt(40);
                                    });
                    waiting[0] += more;
                } while (allowance.isDue());
                assertThat(waiting[0]).as("seed " + seed).isPositive();
                while (!leave(allowance, waiting, random)) {
                    assertThat(waiting[0]).as("seed " + seed).isPositive();
                }
            }
        }
    }

    private static boolean leave(SubscriptionCredit allowance, int[] waiting, Random random) {
        int some = random.nextBoolean() ? waiting[0] : random.nextInt(waiting[0] + 1);
        waiting[0] -= some;
        return allowance.left(some);
    }
}
