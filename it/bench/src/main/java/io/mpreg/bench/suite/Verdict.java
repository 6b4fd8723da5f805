package io.mpreg.bench.suite;

import io.mpreg.bench.report.Line;

/** The judgement of one ratio. */
enum Verdict {
    OK("ok"),
    BETTER("better"),
    /** The median is beyond the tolerance, but the best round reaches the baseline. */
    NOISY("noisy"),
    NO_BASELINE("no baseline"),
    NO_PEER("peer missing"),
    WORSE("WORSE"),
    /** The baseline has a ratio that the run lacks without a reason. */
    VANISHED("VANISHED");

    private final String label;

    Verdict(String label) {
        this.label = label;
    }

    /** Judges a ratio against its baseline; the tolerance is a factor. */
    static Verdict of(Line before, Line now, double tolerance) {
        double gain =
                now.isRate() ? now.median() / before.median() : before.median() / now.median();
        if (gain >= 1 / tolerance) {
            return gain > tolerance ? BETTER : OK;
        }
        boolean reached =
                now.isRate() ? now.max() >= before.median() : now.min() <= before.median();
        return reached ? NOISY : WORSE;
    }

    boolean fails() {
        return this == WORSE || this == VANISHED;
    }

    @Override
    public String toString() {
        return label;
    }
}
