package io.mpreg.ledger;

import io.mpreg.ledger.app.Kind;

/** The entries for which one kind of method has broken one rule, with the lowest id among them. */
public record Violation(String rule, Kind kind, long entries, long first) {

    @Override
    public String toString() {
        return "%s: %d of %s, from entry %d".formatted(rule, entries, kind, first);
    }
}
