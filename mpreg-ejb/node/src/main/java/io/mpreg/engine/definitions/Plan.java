package io.mpreg.engine.definitions;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.wire.text.LogText;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * The checked changes that make a cluster agree with a file, in the order in which they are made.
 *
 * <p><b>Threads.</b> Immutable.
 */
public final class Plan {

    /** A definition that the file lacks, and that pruning leaves alone. */
    public record Kept(String kind, String name, String reason) {}

    /** Changes that are made together; none for upkeep that nobody can notice. */
    record Step(List<Change> changes, Runnable action) {}

    /** The number of applied changes that the text of a failure names. */
    private static final int MAX_NAMED = 20;

    private final List<Step> steps;
    private final List<Kept> kept;
    private final int unlisted;

    Plan(List<Step> steps, List<Kept> kept, int unlisted) {
        this.steps = List.copyOf(steps);
        this.kept = List.copyOf(kept);
        this.unlisted = unlisted;
    }

    public List<Change> changes() {
        return steps.stream().flatMap(step -> step.changes.stream()).toList();
    }

    public List<Kept> kept() {
        return kept;
    }

    /** Returns the number of definitions that the file lacks; 0 in a plan that prunes. */
    public int unlisted() {
        return unlisted;
    }

    /**
     * Returns a digest by which an import tells that it does what a person has agreed to. A number
     * of messages may change, but not between none and some.
     */
    public String digest() {
        String text =
                changes().stream()
                        .map(
                                one ->
                                        one.title()
                                                + one.settings()
                                                + one.destroys()
                                                + (one.messages().orElse(0) > 0))
                        .collect(Collectors.joining("\n"));
        return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)).toString();
    }

    /**
     * Makes the changes, and stops at the first failure.
     *
     * @param guard throws if no further change may be made
     */
    void run(Runnable guard, Consumer<Change> onApplied) {
        List<Change> applied = new ArrayList<>();
        for (Step step : steps) {
            try {
                guard.run();
                step.action.run();
            } catch (RuntimeException e) {
                throw failure(e, applied, step.changes);
            }
            applied.addAll(step.changes);
            step.changes.forEach(onApplied);
        }
    }

    private MpregException failure(
            RuntimeException cause, List<Change> applied, List<Change> failed) {
        int remaining = changes().size() - applied.size() - failed.size();
        Map<String, Object> details = new LinkedHashMap<>();
        details.put("applied", applied.stream().map(Change::json).toList());
        details.put("failed", failed.stream().map(Change::json).toList());
        details.put("remaining", remaining);
        ErrorCode code = cause instanceof MpregException known ? known.code() : ErrorCode.INTERNAL;
        boolean uncertain =
                code == ErrorCode.UNAVAILABLE
                        || code == ErrorCode.TIMED_OUT
                        || code == ErrorCode.INTERNAL;
        details.put("uncertain", uncertain);
        return MpregException.of(
                code,
                LogText.message(
                        "the import has stopped"
                                + (failed.isEmpty() ? "" : " at " + titles(failed))
                                + (uncertain ? ", which may have taken effect: " : ": ")
                                + cause.getMessage()
                                + ". Applied: "
                                + (applied.isEmpty() ? "nothing" : titles(applied))
                                + ". Not tried: "
                                + remaining
                                + ". Import the file again to go on"),
                details,
                cause);
    }

    private static String titles(List<Change> changes) {
        return changes.stream()
                        .limit(MAX_NAMED)
                        .map(Change::title)
                        .collect(Collectors.joining(", "))
                + (changes.size() > MAX_NAMED
                        ? " and " + (changes.size() - MAX_NAMED) + " more"
                        : "");
    }
}
