package io.mpreg.ledger;

import io.mpreg.bench.Options;
import io.mpreg.bench.UsageException;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The faults of the ledger. {@link LedgerRun} makes them. */
public enum LedgerFault {
    KILL,
    LOCKED_TABLE,
    DATABASE_RESTART,
    THROW_BEFORE,
    THROW_AFTER,
    OPEN_BREAKER,
    FULL_QUEUE,
    RENAME,
    WEEKEND,
    LOCKED_STEP,
    HANGING_STEP,
    CUT,
    PAUSE;

    /**
     * Returns the faults of a list such as {@code kill,full-queue}; for an empty one, all but cut
     * and pause, which are for a pair.
     */
    public static List<LedgerFault> parse(String list) {
        return list.isBlank()
                ? Stream.of(values()).filter(fault -> fault != CUT && fault != PAUSE).toList()
                : Options.names(list).stream().map(LedgerFault::of).toList();
    }

    /** Returns whether the fault strikes entries and no sagas. */
    boolean needsEntries() {
        return this == LOCKED_TABLE || this == FULL_QUEUE || this == RENAME;
    }

    private static LedgerFault of(String label) {
        return Stream.of(values())
                .filter(fault -> fault.toString().equals(label))
                .findFirst()
                .orElseThrow(
                        () ->
                                new UsageException(
                                        "the ledger has the faults "
                                                + List.of(values())
                                                + ", not '"
                                                + label
                                                + "'"));
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
