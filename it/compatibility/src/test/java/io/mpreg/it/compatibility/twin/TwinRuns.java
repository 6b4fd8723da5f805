package io.mpreg.it.compatibility.twin;

import io.mpreg.it.compatibility.twin.Comparison.Verdict;
import io.mpreg.it.compatibility.twin.program.Trace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * The command that runs the same programs on the kit of the last release and on today's, and
 * compares what they see. The script {@code released} starts it, and describes its variables.
 */
final class TwinRuns {
    private static final int DEFAULT_SEEDS = 16;
    private static final int SHOWN_DIFFERENCES = 12;

    /** The share of the programs that run twice although the sides agree. */
    private static final int REPEAT_ONE_IN = 11;

    /**
     * The unsteady programs that pass, since the kit's threads can mislead it on a busy machine.
     */
    private static final int TOLERATED_UNSTEADY = 2;

    private final Side release;
    private final Side today;
    private final Comparison comparison;
    private final boolean repeatAll = setting("REPEAT").isPresent();
    private int programs;
    private int observations;
    private int repeated;
    private int unsteady;
    private int failed;

    private TwinRuns(Side release, Side today, Comparison comparison) {
        this.release = release;
        this.today = today;
        this.comparison = comparison;
    }

    /** Takes the allowed differences, a folder for logs, both class paths, and the editions. */
    static void main(String[] args) throws IOException {
        Comparison comparison =
                new Comparison(Correction.parse(Files.readString(Path.of(args[0]))));
        boolean passed;
        try (Side release = new Side(args[2], Path.of(args[1], "twin-release.log"));
                Side today = new Side(args[3], Path.of(args[1], "twin-today.log"))) {
            passed =
                    new TwinRuns(release, today, comparison)
                            .run(List.of(args).subList(4, args.length));
        }
        System.exit(passed ? 0 : 1);
    }

    private static Optional<String> setting(String name) {
        return Optional.ofNullable(System.getenv("TWIN_" + name)).filter(value -> !value.isBlank());
    }

    private boolean run(List<String> editions) {
        Optional<String> chosen = setting("PROGRAMS");
        int seeds = setting("SEEDS").map(Integer::parseInt).orElse(DEFAULT_SEEDS);
        if (chosen.isPresent()) {
            Stream.of(chosen.get().split(",")).forEach(this::compare);
        } else {
            for (int seed = 1; seed <= seeds; seed++) {
                for (String edition : editions) {
                    compare(seed + "/" + edition);
                }
            }
        }
        // Fewer programs need fewer rules.
        List<Correction.Rule> stale =
                chosen.isEmpty() && seeds >= DEFAULT_SEEDS ? comparison.stale() : List.of();
        stale.forEach(rule -> IO.println("STALE: no program needs the allowed difference " + rule));
        IO.println(
                "twin runs: %d programs with %d observations, %d failed; %d repeated, %d of them unsteady; %d stale rules"
                        .formatted(
                                programs, observations, failed, repeated, unsteady, stale.size()));
        return programs > 0
                && failed == 0
                && stale.isEmpty()
                && unsteady <= (repeatAll ? 0 : TOLERATED_UNSTEADY);
    }

    private void compare(String program) {
        if (!program.matches("\\d+/\\S+")) {
            throw new IllegalArgumentException("write a program as 7/0.5, not as " + program);
        }
        List<Trace> was = new ArrayList<>();
        List<Trace> now = new ArrayList<>();
        Verdict verdict = runBoth(program, was, now);
        if (programs++ % REPEAT_ONE_IN == 0 || repeatAll || !verdict.breaks().isEmpty()) {
            repeated++;
            verdict = runBoth(program, was, now);
        }
        if (!verdict.breaks().isEmpty()) {
            verdict = runBoth(program, was, now);
        }
        Trace trace = was.getFirst();
        observations += trace.observations().size();
        if (trace.observations().containsKey(Trace.ABORTED)) {
            failed++;
            print(
                    "ABORTED on the release by " + trace.valueOf(Trace.ABORTED),
                    program,
                    trace,
                    List.of());
        } else if (!verdict.breaks().isEmpty()) {
            failed++;
            print("DIFFERENT from the release", program, trace, verdict.breaks());
        }
        if (!verdict.unsteady().isEmpty()) {
            unsteady++;
            print("UNSTEADY between two runs of one side", program, trace, verdict.unsteady());
        }
    }

    /** Adds a run to each side, and judges all of them. */
    private Verdict runBoth(String program, List<Trace> was, List<Trace> now) {
        CompletableFuture<Trace> beside = release.run(program);
        now.add(today.run(program).join());
        was.add(beside.join());
        return comparison.judge(was, now);
    }

    private static void print(
            String finding, String program, Trace trace, List<Difference> differences) {
        IO.println("The program with the seed " + program.replace("/", " and the edition ") + ":");
        trace.program().forEach(line -> IO.println("| " + line));
        IO.println("%s: %s, in %d observations".formatted(program, finding, differences.size()));
        differences.stream().limit(SHOWN_DIFFERENCES).forEach(IO::println);
        IO.println("To repeat it: TWIN_PROGRAMS=" + program + " it/compatibility/released twins\n");
    }
}
