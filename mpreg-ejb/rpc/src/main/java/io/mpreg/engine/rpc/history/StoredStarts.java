package io.mpreg.engine.rpc.history;

import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** The part of a history that tells which calls may have begun. Not thread-safe. */
public final class StoredStarts {

    /** The calls with a start that no pause or outcome has followed. */
    private final BitSet open = new BitSet();

    /** The open starts that have met an orderly stop. */
    private final BitSet excused = new BitSet();

    private final Map<Integer, Long> refs = new HashMap<>();
    private final Map<Integer, String> providers = new HashMap<>();
    private boolean stored;
    private long gapUntil;

    StoredStarts(Optional<List<Integer>> ofRequest) {
        stored = ofRequest.isPresent();
        ofRequest.ifPresent(steps -> steps.forEach(open::set));
    }

    void set(int call, boolean started) {
        open.set(call, started);
        excused.clear(call);
        providers.remove(call);
    }

    /** Notes the record of a start, and returns the earlier one of its call; 0 for none. */
    long replace(Fact.Start start, long ref) {
        start.provider().ifPresent(id -> providers.put(start.call(), id));
        return Objects.requireNonNullElse(refs.put(start.call(), ref), 0L);
    }

    void excuse() {
        excused.or(open);
    }

    void add(Fact.Gap gap) {
        stored = true;
        gapUntil = Math.max(gapUntil, gap.until());
    }

    /** Returns false for a workflow that is still in the format of 0.4.0. */
    public boolean areStored() {
        return stored;
    }

    /** Returns the time until which steps may have begun without a stored start; 0 for none. */
    public long gapUntil() {
        return gapUntil;
    }

    public boolean isOpen(int call) {
        return open.get(call);
    }

    /** Returns the provider that an open start names. */
    Optional<String> provider(int call) {
        return Optional.ofNullable(providers.get(call));
    }

    boolean isExcused(int call) {
        return excused.get(call);
    }

    public int count() {
        return open.cardinality();
    }

    /** Returns the first call from an index on that has an open start; -1 if there is none. */
    public int next(int from) {
        return open.nextSetBit(from);
    }
}
