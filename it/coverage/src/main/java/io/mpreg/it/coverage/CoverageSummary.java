package io.mpreg.it.coverage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Prints the line coverage of the engine, and each package below the goal. */
public final class CoverageSummary {

    private static final int GOAL_PERCENT = 95;

    private CoverageSummary() {}

    /** Reads the CSV report of JaCoCo that the argument names. */
    public static void main(String[] args) throws IOException {
        Path report = Path.of(args[0]);
        Map<String, Lines> packages = read(report);
        Lines total = packages.values().stream().reduce(new Lines(0, 0), Lines::plus);
        if (total.covered() == 0) {
            throw new IOException(report + " has no coverage data; did the tests run?");
        }
        System.out.println("Engine line coverage: " + total + ", goal " + GOAL_PERCENT + " %");
        packages.forEach(
                (name, lines) -> {
                    if (lines.percent() < GOAL_PERCENT) {
                        System.out.println("  below the goal: " + name + " " + lines);
                    }
                });
        System.out.println("Report: " + report.resolveSibling("index.html"));
    }

    private static Map<String, Lines> read(Path report) throws IOException {
        List<String> rows = Files.readAllLines(report);
        List<String> columns = List.of(rows.get(0).split(","));
        Map<String, Lines> packages = new TreeMap<>();
        for (String row : rows.subList(1, rows.size())) {
            String[] cells = row.split(",");
            Lines lines =
                    new Lines(
                            Integer.parseInt(cells[columns.indexOf("LINE_COVERED")]),
                            Integer.parseInt(cells[columns.indexOf("LINE_MISSED")]));
            packages.merge(cells[columns.indexOf("PACKAGE")], lines, Lines::plus);
        }
        return packages;
    }

    private record Lines(int covered, int missed) {

        Lines plus(Lines other) {
            return new Lines(covered + other.covered, missed + other.missed);
        }

        double percent() {
            return 100.0 * covered / (covered + missed);
        }

        @Override
        public String toString() {
            return String.format(
                    Locale.ROOT, "%.1f %% (%d of %d lines)", percent(), covered, covered + missed);
        }
    }
}
