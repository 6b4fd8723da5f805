package io.mpreg.concurrent;

import java.time.Duration;

/**
 * The pauses between a pool's checks for blocked threads, during one shortage of threads. They grow
 * while nothing changes. A thread that is then seen waiting is followed closely, until it goes on
 * or counts as blocked.
 *
 * <p><b>Threads.</b> For the timer's thread.
 */
final class CheckPace {

    private static final Duration SHORTEST = Duration.ofMillis(2);
    private static final Duration LONGEST = Duration.ofMillis(64);

    /** The time without a started task after which one thread is added, although all compute. */
    private static final Duration STUCK = Duration.ofSeconds(1);

    private Duration pause = SHORTEST;
    private Duration calm = SHORTEST;
    private Duration withoutStart = Duration.ZERO;
    private long started;

    /** The checks since the last long pause. */
    private int closeChecks;

    /** Begins a shortage, with the number of tasks that have started so far. */
    CheckPace(long started) {
        this.started = started;
    }

    /** Notes the number of started tasks, and returns whether it has stood still for too long. */
    boolean isStuck(long startedNow) {
        withoutStart = startedNow == started ? withoutStart.plus(pause) : Duration.ZERO;
        started = startedNow;
        boolean stuck = withoutStart.compareTo(STUCK) >= 0;
        if (stuck) {
            withoutStart = Duration.ZERO;
        }
        return stuck;
    }

    /** Notes that the pool has grown. */
    void changed() {
        calm = SHORTEST;
        inconclusive();
    }

    /** Notes a check that could tell nothing, and after which the threads are counted anew. */
    void inconclusive() {
        pause = SHORTEST;
        closeChecks = 0;
    }

    /**
     * Notes a check that has changed nothing.
     *
     * @param longestOpen as in {@link ThreadActivity.Census}; a thread that began to wait after the
     *     last long pause is left for the next check, or a busy pool would always have one
     */
    void unchanged(int longestOpen) {
        if (longestOpen > closeChecks) {
            closeChecks++;
            pause = SHORTEST;
        } else {
            closeChecks = 0;
            calm = calm.compareTo(LONGEST) < 0 ? calm.multipliedBy(2) : LONGEST;
            pause = calm;
        }
    }

    /** Returns the time until the next check. */
    Duration pause() {
        return pause;
    }
}
