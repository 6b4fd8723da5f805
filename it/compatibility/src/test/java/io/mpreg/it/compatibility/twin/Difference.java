package io.mpreg.it.compatibility.twin;

import io.mpreg.it.compatibility.twin.program.Trace;
import java.util.List;
import java.util.stream.Stream;

/** An observation that differs between two runs of a program with some setup. */
record Difference(String setup, String subject, String was, String now) {

    /** Returns the differences of two runs, in the order of their observations. */
    static List<Difference> between(Trace first, Trace second) {
        return Stream.of(first, second)
                .flatMap(trace -> trace.observations().keySet().stream())
                .distinct()
                .map(
                        subject ->
                                new Difference(
                                        first.program().getFirst(),
                                        subject,
                                        first.valueOf(subject),
                                        second.valueOf(subject)))
                .filter(candidate -> !Trace.agree(candidate.was, candidate.now))
                .toList();
    }

    Difference reversed() {
        return new Difference(setup, subject, now, was);
    }

    @Override
    public String toString() {
        return "  " + subject + "\n    was: " + was + "\n    now: " + now;
    }
}
