package io.mpreg.bench.page;

import io.mpreg.bench.report.Line;
import io.mpreg.bench.report.Run;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A figure and the latest runs that have it.
 *
 * @param runs the run on Open Liberty or without a server, then that on WildFly; at least one of
 *     them
 */
record Figure(FigureSpec spec, List<Run> runs) {

    static Optional<Figure> find(FigureSpec spec, List<Run> stored) {
        List<Run> runs = new ArrayList<>();
        for (String on : List.of("", "liberty", "wildfly")) {
            stored.stream()
                    .filter(run -> run.on().equals(on) && spec.result(run).isPresent())
                    .reduce((older, newer) -> newer)
                    .ifPresent(runs::add);
        }
        if (runs.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                new Figure(spec, inProcess(spec, runs.get(0)) ? runs.subList(0, 1) : runs));
    }

    private static boolean inProcess(FigureSpec spec, Run run) {
        return run.on().isEmpty() || spec.settings().getOrDefault("way", "").matches(".*in-?vm");
    }

    boolean hasServer() {
        return !inProcess(spec, first());
    }

    /** Returns the run on Open Liberty, if there is one. */
    Run first() {
        return runs.get(0);
    }

    boolean isOnWildFly(Run run) {
        return hasServer() && run.on().equals("wildfly");
    }

    Line own(Run run) {
        return spec.result(run).orElseThrow();
    }

    /** Returns the results of the peers that took part, each from the first run that has it. */
    List<Line> peers() {
        return spec.peers().keySet().stream().flatMap(peer -> results(peer).limit(1)).toList();
    }

    private Stream<Line> results(String peer) {
        return runs.stream().flatMap(run -> spec.line(run, Line.Kind.RESULT, peer).stream());
    }

    String label(Line peer) {
        return spec.peers().getOrDefault(peer.peer(), peer.peer());
    }

    Optional<Line> ratio(Run run, Line peer) {
        return spec.line(run, Line.Kind.RATIO, peer.peer());
    }
}
