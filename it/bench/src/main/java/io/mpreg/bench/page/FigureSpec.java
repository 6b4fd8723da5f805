package io.mpreg.bench.page;

import io.mpreg.bench.UsageException;
import io.mpreg.bench.Workloads;
import io.mpreg.bench.report.Line;
import io.mpreg.bench.report.Run;
import io.mpreg.bench.report.RunFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * One figure of the page: a line of {@code rows.txt}, whose head explains the columns.
 *
 * @param plot the name of its plot, or empty
 * @param peers the labels of its peers by name
 * @param headline the peers that the README shows
 */
record FigureSpec(
        String title,
        String workload,
        Map<String, String> settings,
        String metric,
        String plot,
        Map<String, String> peers,
        List<String> headline) {

    /** The settings that choose the length or the parts of a run, and not its subject. */
    private static final Set<String> NEUTRAL =
            Set.of(
                    "rounds",
                    "seconds",
                    "warm-up",
                    "warmup",
                    "millis",
                    "ms",
                    "messages",
                    "queued",
                    "calls",
                    "sends",
                    "operations",
                    "port",
                    "classes",
                    "ways",
                    "tail",
                    "part",
                    "parts");

    static List<FigureSpec> read(Path file) throws IOException {
        return RunFile.text(file)
                .lines()
                .map(String::strip)
                .filter(row -> !row.isEmpty() && !row.startsWith("#"))
                .map(FigureSpec::parse)
                .toList();
    }

    private static FigureSpec parse(String row) {
        String[] cells = row.split("\\s*\\|\\s*", -1);
        if (cells.length != 5 || !cells[3].matches("[\\w-]*")) {
            throw new UsageException(
                    "a row is 'title | workload | metric | plot | peers', not: " + row);
        }
        List<String> words = List.of(cells[1].split("\\s+"));
        Map<String, String> peers = new LinkedHashMap<>();
        List<String> headline = new ArrayList<>();
        pairs(Stream.of(cells[4].split(";")), row)
                .forEach(
                        (name, label) -> {
                            peers.put(name.replace("*", ""), label);
                            if (name.startsWith("*")) {
                                headline.add(name.substring(1));
                            }
                        });
        return new FigureSpec(
                cells[0],
                Workloads.named(words.get(0)).name(),
                pairs(words.stream().skip(1), row),
                cells[2],
                cells[3],
                peers,
                headline);
    }

    private static Map<String, String> pairs(Stream<String> texts, String row) {
        Map<String, String> pairs = new LinkedHashMap<>();
        for (String text : texts.filter(one -> !one.isBlank()).toList()) {
            String[] pair = text.split("=", 2);
            if (pair.length != 2) {
                throw new UsageException("'" + text + "' lacks '=' in the row: " + row);
            }
            pairs.put(pair[0].strip(), pair[1].strip());
        }
        return pairs;
    }

    /** Returns MPREG's result, unless the run was made with other settings. */
    Optional<Line> result(Run run) {
        Map<String, String> given = run.header().settings();
        boolean fits =
                run.workload().equals(workload)
                        && given.entrySet().stream()
                                .allMatch(
                                        setting ->
                                                settings.containsKey(setting.getKey())
                                                        ? settings.entrySet().contains(setting)
                                                        : NEUTRAL.contains(setting.getKey()));
        return fits
                ? line(run, Line.Kind.RESULT, "")
                        .filter(
                                line ->
                                        settings.keySet().stream()
                                                .allMatch(
                                                        key ->
                                                                given.containsKey(key)
                                                                        || line.settings()
                                                                                .containsKey(key)))
                : Optional.empty();
    }

    /** Returns the line of a subject that contradicts none of the settings. */
    Optional<Line> line(Run run, Line.Kind kind, String peer) {
        List<Line> found =
                run.lines(kind).stream()
                        .filter(line -> line.metric().equals(metric) && line.peer().equals(peer))
                        .filter(
                                line ->
                                        settings.entrySet().stream()
                                                .allMatch(
                                                        setting ->
                                                                line.settings()
                                                                        .getOrDefault(
                                                                                setting.getKey(),
                                                                                setting.getValue())
                                                                        .equals(
                                                                                setting
                                                                                        .getValue())))
                        .toList();
        if (found.size() > 1) {
            throw new UsageException(
                    "the row '"
                            + title
                            + "' needs a setting that chooses among "
                            + found.stream().map(Line::settings).toList());
        }
        return found.stream().findAny();
    }
}
