package io.mpreg.ledger;

import io.mpreg.bench.Options;
import io.mpreg.bench.UsageException;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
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
    BACKLOG,
    STAGE_CHANGE,
    PAUSE,
    VANISH,
    ISOLATE,
    BLIND,
    STANDBY,
    UPGRADE;

    private static final Set<LedgerFault> ON_REQUEST =
            EnumSet.of(PAUSE, VANISH, ISOLATE, BLIND, STANDBY, UPGRADE);

    /**
     * Returns the faults of a list such as {@code kill,full-queue}; for an empty one, the default
     * faults.
     *
     * @param failover whether the other nodes go on when one is lost
     */
    public static List<LedgerFault> parse(String list, boolean failover) {
        List<LedgerFault> faults =
                list.isBlank()
                        ? Stream.of(values())
                                .filter(
                                        fault ->
                                                !ON_REQUEST.contains(fault)
                                                        && (failover || !fault.needsFailover()))
                                .toList()
                        : Options.names(list).stream().map(LedgerFault::of).toList();
        for (LedgerFault fault : faults) {
            if (fault.needsFailover() && !failover) {
                throw new UsageException(fault + " needs three nodes, or a pair with a witness");
            }
        }
        return faults;
    }

    /** Returns whether the fault proves nothing without entries. */
    boolean needsEntries() {
        return this == LOCKED_TABLE
                || this == FULL_QUEUE
                || this == RENAME
                || isSilent()
                || this == STANDBY;
    }

    /** Returns whether the fault needs a pair or three nodes. */
    boolean needsFailover() {
        return this == CUT || isSilent();
    }

    /** Returns whether a server keeps its sessions in the database, and says nothing in them. */
    boolean isSilent() {
        return this == VANISH || this == ISOLATE || this == BLIND;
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
