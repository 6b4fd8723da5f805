package io.mpreg.bench.page;

import io.mpreg.bench.UsageException;
import io.mpreg.bench.report.Run;
import io.mpreg.bench.report.RunFile;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The command {@code it/bench/bench report}: stores runs, and rewrites the files that show them.
 */
public final class ReportCommand {

    static final String STORED = "it/bench/results/figures.txt";
    static final String ROWS = "it/bench/results/rows.txt";
    static final String PAGE = "docs/performance.md";
    static final String README = "README.md";

    private final Path root;
    private final PrintStream notes;

    public ReportCommand(Path root, PrintStream notes) {
        this.root = root;
        this.notes = notes;
    }

    /** Runs the command; the first argument is its name. It writes nothing if it refuses a file. */
    public void run(List<String> args) throws IOException {
        List<Run> runs = RunFile.readIfPresent(root.resolve(STORED));
        args.stream()
                .filter(arg -> arg.startsWith("--"))
                .findFirst()
                .ifPresent(
                        option -> {
                            throw new UsageException("report takes only files, not " + option);
                        });
        for (String file : args.subList(1, args.size())) {
            runs = RunFile.merge(runs, fullRuns(Path.of(file)));
        }
        Map<Path, String> files = render(runs);
        RunFile.write(root.resolve(STORED), runs);
        for (Map.Entry<Path, String> file : files.entrySet()) {
            Files.writeString(file.getKey(), file.getValue());
            notes.println("wrote " + root.relativize(file.getKey()));
        }
    }

    private static List<Run> fullRuns(Path file) throws IOException {
        List<Run> runs = RunFile.merge(List.of(), RunFile.read(file));
        for (Run run : runs) {
            if (run.isQuick() || !run.succeeded()) {
                throw new UsageException(
                        "the page shows only full runs that succeeded, but "
                                + file
                                + " has "
                                + run.workload()
                                + ": "
                                + (run.isQuick() ? "--quick" : run.outcome()));
            }
        }
        return runs;
    }

    /** Returns the contents that the plots, the page and the README must have. */
    Map<Path, String> render(List<Run> runs) throws IOException {
        List<Figure> figures = figures(runs);
        Map<Path, String> files = new LinkedHashMap<>();
        List<String> images = new ArrayList<>();
        for (String plot :
                figures.stream()
                        .map(figure -> figure.spec().plot())
                        .filter(name -> !name.isEmpty())
                        .distinct()
                        .toList()) {
            List<Figure> panels =
                    figures.stream().filter(figure -> figure.spec().plot().equals(plot)).toList();
            String image = "images/performance-" + plot + ".svg";
            files.put(root.resolve(PAGE).resolveSibling(image), Plot.of(panels));
            images.add("![" + Plot.title(panels) + "](" + image + ")\n");
        }
        Sections sections = new Sections(figures);
        files.put(
                root.resolve(PAGE),
                filled(
                        PAGE,
                        Map.of(
                                "table",
                                sections.table(),
                                "plots",
                                String.join("\n", images),
                                "environment",
                                sections.environment(),
                                "peers",
                                sections.peers())));
        files.put(root.resolve(README), filled(README, Map.of("headlines", sections.headlines())));
        return files;
    }

    private List<Figure> figures(List<Run> runs) throws IOException {
        List<Figure> figures = new ArrayList<>();
        for (FigureSpec spec : FigureSpec.read(root.resolve(ROWS))) {
            Figure.find(spec, runs)
                    .ifPresentOrElse(
                            figures::add,
                            () ->
                                    notes.println(
                                            "no run of "
                                                    + spec.workload()
                                                    + " has the row '"
                                                    + spec.title()
                                                    + "'"));
        }
        List<Run> unused = new ArrayList<>(runs);
        for (Figure figure : figures) {
            unused.removeAll(figure.runs());
            Set<String> missing = new TreeSet<>(figure.spec().peers().keySet());
            figure.peers().forEach(peer -> missing.remove(peer.peer()));
            if (!missing.isEmpty()) {
                notes.println(
                        "the row '" + figure.spec().title() + "' has no result of " + missing);
            }
        }
        unused.forEach(
                run -> notes.println("no row shows the run '" + Sections.command(run) + "'"));
        return figures;
    }

    private String filled(String file, Map<String, String> sections) throws IOException {
        StringBuilder text = new StringBuilder(RunFile.text(root.resolve(file)));
        sections.forEach(
                (name, section) -> {
                    String open = "<!-- bench report: " + name + " -->";
                    String close = "<!-- end of " + name + " -->";
                    int from = text.indexOf(open);
                    int to = text.indexOf(close);
                    if (from < 0 || to < from) {
                        throw new UsageException(
                                file + " lacks the markers " + open + " and " + close);
                    }
                    text.replace(from + open.length(), to, "\n\n" + section + "\n");
                });
        return text.toString();
    }
}
