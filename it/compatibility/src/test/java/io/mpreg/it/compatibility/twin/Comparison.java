package io.mpreg.it.compatibility.twin;

import io.mpreg.it.compatibility.twin.program.Trace;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The judge of the runs of programs, which remembers the rules that they have needed. */
final class Comparison {
    private final List<Correction> corrections;
    private final Set<Correction.Rule> used = new HashSet<>();

    /**
     * The outcome of one program.
     *
     * @param breaks the differences between the sides that every run shows and no correction allows
     * @param unsteady the differences between two runs of one side
     */
    record Verdict(List<Difference> breaks, List<Difference> unsteady) {}

    Comparison(List<Correction> corrections) {
        this.corrections = corrections;
    }

    /** Judges one or more runs of a program on each side. */
    Verdict judge(List<Trace> release, List<Trace> today) {
        List<Difference> breaks = new ArrayList<>(notAllowed(release.getFirst(), today.getFirst()));
        for (Trace was : release) {
            for (Trace now : today) {
                List<String> subjects =
                        notAllowed(was, now).stream().map(Difference::subject).toList();
                breaks.removeIf(difference -> !subjects.contains(difference.subject()));
            }
        }
        List<Difference> unsteady = new ArrayList<>(within(release));
        // The wrong result of the release may have been a race.
        unsteady.removeIf(
                one -> rules().anyMatch(rule -> rule.allows(one) || rule.allows(one.reversed())));
        unsteady.addAll(within(today));
        return new Verdict(breaks, unsteady);
    }

    private List<Difference> notAllowed(Trace release, Trace today) {
        List<Difference> others = new ArrayList<>();
        for (Difference difference : Difference.between(release, today)) {
            List<Correction.Rule> allowing =
                    rules().filter(rule -> rule.allows(difference)).toList();
            used.addAll(allowing);
            if (allowing.isEmpty()) {
                others.add(difference);
            }
        }
        return others;
    }

    private static List<Difference> within(List<Trace> runs) {
        return runs.stream()
                .flatMap(run -> Difference.between(runs.getFirst(), run).stream())
                .distinct()
                .toList();
    }

    /** Returns the rules that have allowed nothing so far. */
    List<Correction.Rule> stale() {
        return rules().filter(rule -> !used.contains(rule)).toList();
    }

    private Stream<Correction.Rule> rules() {
        return corrections.stream().flatMap(correction -> correction.rules().stream());
    }
}
