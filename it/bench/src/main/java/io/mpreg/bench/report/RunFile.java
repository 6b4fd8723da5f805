package io.mpreg.bench.report;

import io.mpreg.bench.UsageException;
import io.mpreg.wire.text.MalformedTextException;
import io.mpreg.wire.text.SavedText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A file with the output of runs. Progress messages between their lines are ignored. */
public final class RunFile {

    private static final Pattern SKIPPED = Pattern.compile("(\\S+) skipped: (.*)");

    private RunFile() {}

    /** Reads a file that must hold at least one run. */
    public static List<Run> read(Path file) throws IOException {
        List<Run> runs = parse(file.toString(), text(file));
        if (runs.isEmpty()) {
            throw new UsageException(
                    file + " has no RUN line; it is not the output of it/bench/bench");
        }
        return runs;
    }

    /** Reads a file that may be missing or empty. */
    public static List<Run> readIfPresent(Path file) throws IOException {
        return !Files.exists(file) || Files.size(file) == 0 ? List.of() : read(file);
    }

    /** Reads a text as a shell has saved it. */
    public static String text(Path file) throws IOException {
        if (!Files.isReadable(file) || Files.isDirectory(file)) {
            throw new UsageException(file + " is not a readable file");
        }
        try {
            // Files that were joined have a mark at each joint.
            return SavedText.decode(Files.readAllBytes(file))
                    .replace("\uFEFF", "")
                    .replace("\r\n", "\n");
        } catch (MalformedTextException e) {
            throw new UsageException(file + ": " + e.getMessage());
        }
    }

    /** Returns the runs in a text; the source names it in messages. */
    public static List<Run> parse(String source, String text) {
        List<Run> runs = new ArrayList<>();
        int number = 0;
        for (String row : text.lines().map(String::strip).toList()) {
            number++;
            Matcher skipped = SKIPPED.matcher(row);
            if (skipped.matches() && !runs.isEmpty()) {
                runs.get(runs.size() - 1).skip(skipped.group(1), skipped.group(2));
            }
            try {
                Line.parse(row).ifPresent(line -> add(runs, line));
            } catch (IllegalArgumentException e) {
                throw new UsageException(source + ", line " + number + ": " + e.getMessage());
            }
        }
        return runs;
    }

    private static void add(List<Run> runs, Line line) {
        if (line.kind() == Line.Kind.RUN) {
            runs.add(new Run(line));
        } else if (runs.isEmpty()
                || !runs.get(runs.size() - 1).workload().equals(line.text("workload"))) {
            throw new IllegalArgumentException(
                    "its workload has no RUN line before it; keep the whole output");
        } else if (line.kind() != Line.Kind.END
                && Double.isNaN(line.median() + line.min() + line.max())) {
            throw new IllegalArgumentException("median, min and max must be numbers");
        } else {
            runs.get(runs.size() - 1).add(line);
        }
    }

    /** Appends newer runs to older ones, and drops the runs that they repeat. */
    public static List<Run> merge(List<Run> older, List<Run> newer) {
        List<Run> runs = new ArrayList<>(older);
        for (Run run : newer) {
            runs.removeIf(run::repeats);
            runs.add(run);
        }
        return runs;
    }

    public static void write(Path file, List<Run> runs) throws IOException {
        Path folder = file.toAbsolutePath().resolveSibling("");
        if (!Files.isDirectory(folder)) {
            Files.createDirectories(folder);
        }
        Files.writeString(file, runs.stream().map(Run::toString).collect(Collectors.joining()));
    }
}
