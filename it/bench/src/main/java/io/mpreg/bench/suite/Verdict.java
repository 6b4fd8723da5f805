package io.mpreg.bench.suite;

import io.mpreg.bench.report.Series;

/**
 * The judgement of one metric, from the gains of this build over another in pairs of runs. If the
 * builds are equally fast, each pair is a toss of a coin, so they lose ten in a row once in 1024.
 */
enum Verdict {
    OK("ok"),
    BETTER("better"),
    /** Worse in every pair so far, and by more than the tolerance. */
    WORSE("WORSE");

    private final String label;

    Verdict(String label) {
        this.label = label;
    }

    /** Judges gains, which are above 1 where this build is better; the tolerance is a factor. */
    static Verdict of(Series gains, double tolerance) {
        if (gains.max() < 1 && gains.median() < 1 / tolerance) {
            return WORSE;
        }
        return gains.min() > 1 && gains.median() > tolerance ? BETTER : OK;
    }

    @Override
    public String toString() {
        return label;
    }
}
