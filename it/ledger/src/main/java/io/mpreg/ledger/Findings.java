package io.mpreg.ledger;

import io.mpreg.bench.report.Series;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The outcome of a run: its violations, its {@link KnownFailures} and its figures. */
public final class Findings {

    private final List<Violation> violations = new ArrayList<>();
    private final Map<String, List<Violation>> known = new LinkedHashMap<>();
    private final Map<String, Series> figures = new TreeMap<>();
    private @Nullable LedgerFault fault;

    /** Ascribes the later findings to a fault. */
    void begin(LedgerFault next) {
        fault = next;
    }

    void add(Violation violation) {
        KnownFailures.causeOf(Objects.requireNonNull(fault), violation)
                .map(cause -> known.computeIfAbsent(fault + ": " + cause, any -> new ArrayList<>()))
                .orElse(violations)
                .add(violation);
    }

    void addAll(List<Violation> more) {
        more.forEach(this::add);
    }

    void measure(String metric, long value) {
        figures.computeIfAbsent(
                        (fault + "_" + metric).toLowerCase(Locale.ROOT), any -> new Series())
                .add((double) value);
    }

    /** Returns the violations that fail the run. */
    public List<Violation> violations() {
        return List.copyOf(violations);
    }

    /** Returns a line for each cause of known failures. */
    public List<String> knownFailures() {
        return known.entrySet().stream()
                .map(cause -> "known failure of " + cause.getKey() + ": " + cause.getValue())
                .toList();
    }

    /** Returns the figures by names such as {@code cut_takeover_ms}, with a value for each turn. */
    public Map<String, Series> figures() {
        return Collections.unmodifiableMap(figures);
    }
}
