package io.mpreg.bench.page;

import io.mpreg.bench.Workloads;
import io.mpreg.bench.report.Line;
import io.mpreg.bench.report.Run;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The generated sections of the page and of the README, in Markdown. */
final class Sections {

    private final List<Figure> figures;

    Sections(List<Figure> figures) {
        this.figures = figures;
    }

    String table() {
        StringBuilder table =
                new StringBuilder(row("figure", "MPREG", "peer", "ratio on Liberty", "on WildFly"));
        table.append("|---|--:|---|--:|--:|\n");
        for (Figure figure : figures) {
            String title = figure.spec().title() + " (`" + figure.spec().workload() + "`)";
            String own = unbroken(Quantities.of(figure.own(figure.first())));
            if (figure.peers().isEmpty()) {
                table.append(row(title, own, "", "", ""));
            }
            for (Line peer : figure.peers()) {
                table.append(
                        row(
                                title,
                                own,
                                figure.label(peer) + ": " + unbroken(Quantities.of(peer)),
                                byServer(figure, run -> ratio(figure, run, peer))));
                title = "";
                own = "";
            }
        }
        return table.toString();
    }

    String headlines() {
        StringBuilder table =
                new StringBuilder(row("", "MPREG", "compared with")).append("|---|--:|---|\n");
        for (Figure figure : figures) {
            if (!figure.spec().headline().isEmpty()) {
                String ratios =
                        figure.peers().stream()
                                .filter(peer -> figure.spec().headline().contains(peer.peer()))
                                .flatMap(peer -> figure.ratio(figure.first(), peer).stream())
                                .map(
                                        ratio ->
                                                Quantities.ratio(ratio.median())
                                                        + " × "
                                                        + figure.label(ratio))
                                .collect(Collectors.joining(", "));
                table.append(
                        row(
                                figure.spec().title(),
                                unbroken(Quantities.of(figure.own(figure.first()))),
                                ratios));
            }
        }
        return table.toString();
    }

    /** Lists machines, versions and builds, and then the commands. */
    String environment() {
        Map<String, Set<String>> items = new LinkedHashMap<>();
        Set<String> commands = new LinkedHashSet<>();
        for (Figure figure : figures) {
            for (Run run : figure.runs()) {
                Line header = run.header();
                add(items, "Machine", header.text("processor") + ", " + header.text("system"));
                add(items, "Software", header.text("jdk"));
                add(items, "Software", header.text("server"));
                add(items, "Build", header.text("commit"));
                add(items, "Measured on", header.text("date"));
                commands.add("    it/bench/bench " + command(run) + "\n");
            }
        }
        return list(items) + "\nThe commands were:\n\n" + String.join("", commands);
    }

    /** Lists the peers by durability, with version and process. */
    String peers() {
        Map<String, Set<String>> items = new TreeMap<>();
        for (Figure figure : figures) {
            for (Line peer : figure.peers()) {
                Map<String, String> facts = peer.settings();
                if (facts.containsKey("durability")) {
                    String process =
                            Boolean.parseBoolean(facts.get("ownProcess"))
                                    ? "own process"
                                    : "in the clients' process";
                    add(
                            items,
                            figure.label(peer).replaceFirst(" \\(.*", "")
                                    + " "
                                    + facts.get("version")
                                    + ", "
                                    + process
                                    + ", "
                                    + facts.get("durability"),
                            "`" + figure.spec().workload() + "`");
                }
            }
        }
        return list(items);
    }

    /** Returns the arguments of {@code it/bench/bench} that repeat a run. */
    static String command(Run run) {
        StringBuilder command = new StringBuilder(run.workload());
        if (!run.on().equals(Workloads.named(run.workload()).server())) {
            command.append(" --set on=").append(run.on());
        }
        String peers =
                run.lines(Line.Kind.RESULT).stream()
                        .map(Line::peer)
                        .filter(Workloads.named(run.workload()).peers()::contains)
                        .distinct()
                        .collect(Collectors.joining(","));
        if (!peers.isEmpty()) {
            command.append(" --peers ").append(peers);
        }
        run.header()
                .settings()
                .forEach((key, value) -> command.append(" --set " + key + "=" + value));
        return command.toString();
    }

    /* Returns two cells, for Open Liberty and for WildFly. */
    private static String byServer(Figure figure, Function<Run, String> cell) {
        String[] cells = {"", ""};
        figure.runs().forEach(run -> cells[figure.isOnWildFly(run) ? 1 : 0] = cell.apply(run));
        return String.join(" | ", cells);
    }

    /* A run without a ratio for each round still has the two medians, so no comparison is left out. */
    private static String ratio(Figure figure, Run run, Line peer) {
        return figure.ratio(run, peer)
                .map(Sections::withRange)
                .or(
                        () ->
                                figure.spec()
                                        .line(run, Line.Kind.RESULT, peer.peer())
                                        .map(
                                                other ->
                                                        "**"
                                                                + Quantities.ratio(
                                                                        figure.own(run).median()
                                                                                / other.median())
                                                                + "**"))
                .orElse("");
    }

    private static String withRange(Line ratio) {
        return "**"
                + Quantities.ratio(ratio.median())
                + "** ("
                + Quantities.ratio(ratio.min())
                + "–"
                + Quantities.ratio(ratio.max())
                + ")";
    }

    private static String unbroken(String text) {
        return text.replace(' ', '\u00A0');
    }

    private static String row(String... cells) {
        return "| " + String.join(" | ", cells) + " |\n";
    }

    private static void add(Map<String, Set<String>> items, String item, String value) {
        if (!value.isEmpty()) {
            items.computeIfAbsent(item, first -> new LinkedHashSet<>()).add(value);
        }
    }

    private static String list(Map<String, Set<String>> items) {
        return items.entrySet().stream()
                .map(
                        item ->
                                "* "
                                        + item.getKey()
                                        + ": "
                                        + String.join(
                                                item.getKey().equals("Machine") ? "; " : ", ",
                                                item.getValue())
                                        + "\n")
                .collect(Collectors.joining());
    }
}
