package io.mpreg.ledger;

import io.mpreg.ledger.app.Kind;

/** A broken rule, with the work that has broken it. */
public record Violation(String rule, String detail) {

    /** Names the entries of one kind of method by their number and the lowest id among them. */
    Violation(String rule, Kind kind, long entries, long first) {
        this(rule, "%d of %s, from entry %d".formatted(entries, kind, first));
    }

    @Override
    public String toString() {
        return rule + ": " + detail;
    }
}
