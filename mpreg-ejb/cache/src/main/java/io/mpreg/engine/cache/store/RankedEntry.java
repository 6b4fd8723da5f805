package io.mpreg.engine.cache.store;

import java.util.Comparator;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** An entry and its rank. Not thread-safe. */
final class RankedEntry {

    static final Comparator<RankedEntry> BY_RANK =
            Comparator.comparingDouble((RankedEntry r) -> r.rank)
                    .thenComparingLong(r -> r.lastUse)
                    .thenComparingLong(r -> r.entry().version());
    static final Comparator<RankedEntry> BY_END =
            (a, b) -> {
                int byEnd = Long.signum(a.end - b.end);
                return byEnd != 0 ? byEnd : Long.compare(a.entry().version(), b.entry().version());
            };

    private final @Nullable RegionEntry entry;
    private double rank;
    private long lastUse;
    private long uses;
    private boolean ends;
    private long end;

    private RankedEntry(double rank) {
        this.entry = null;
        this.rank = rank;
    }

    RankedEntry(RegionEntry entry, long order) {
        this.entry = entry;
        this.lastUse = order;
        this.uses = 1;
    }

    /** Returns a search key that sorts before every entry of a rank. */
    static RankedEntry below(double rank) {
        return new RankedEntry(rank);
    }

    RegionEntry entry() {
        return Objects.requireNonNull(entry, "entry");
    }

    double rank() {
        return rank;
    }

    /** Sets the rank. The entry must not be in the rank order during the call. */
    void rank(double value) {
        rank = value;
    }

    long uses() {
        return uses;
    }

    void use(long order) {
        lastUse = order;
        uses++;
    }

    /** Makes the entry the most recent of its rank without counting an access. */
    void moved(long order) {
        lastUse = order;
    }

    boolean ends() {
        return ends;
    }

    long end() {
        return end;
    }

    void endAt(long nanos) {
        ends = true;
        end = nanos;
    }
}
