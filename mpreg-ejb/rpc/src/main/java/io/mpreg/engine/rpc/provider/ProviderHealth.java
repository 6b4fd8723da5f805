package io.mpreg.engine.rpc.provider;

import io.mpreg.engine.time.Clock;
import java.time.Duration;

/**
 * The recent reliability of a provider. Losses and timeouts lower it; any answer, even a failure,
 * raises it.
 *
 * <p>The penalty decays exponentially, so that an avoided provider is eventually tried again.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class ProviderHealth {

    private static final double MIN_SCORE = 1.0 / 16;
    private static final double GAIN = 0.25;
    private static final double HALF_LIFE = Duration.ofSeconds(10).toNanos();

    private final Clock clock;
    private double penalty;
    private long at;

    public ProviderHealth(Clock clock) {
        this.clock = clock;
    }

    public synchronized void answered() {
        if (penalty > 0) {
            recover();
            penalty -= penalty * GAIN;
        }
    }

    public synchronized void failed() {
        recover();
        penalty += (1 - penalty) / 2;
    }

    /** Returns a score from 1/16 to 1, rounded so that similar providers compare as equal. */
    public synchronized double score() {
        if (penalty == 0) {
            return 1;
        }
        recover();
        return Math.max(MIN_SCORE, Math.rint((1 - penalty) / MIN_SCORE) * MIN_SCORE);
    }

    private void recover() {
        long now = clock.nanos();
        penalty *= Math.pow(0.5, (now - at) / HALF_LIFE);
        at = now;
        if (penalty < MIN_SCORE / 16) {
            penalty = 0;
        }
    }
}
