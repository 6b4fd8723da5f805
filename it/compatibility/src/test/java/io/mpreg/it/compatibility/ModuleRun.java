package io.mpreg.it.compatibility;

import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.Launcher;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.TestPlan;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/**
 * The program with which the script {@code released} runs compiled tests, whatever their tags.
 *
 * <p>Its arguments are the file {@code left-out.txt}, the module, and the test classes. Without
 * classes it only checks the module's exclusions. The standard output has the result, and the
 * standard error the output of the tests.
 */
final class ModuleRun {

    private static final PrintStream RESULT = System.out;

    private final Launcher launcher = LauncherFactory.create();
    private final String module;
    private final List<Exclusion> exclusions;

    private ModuleRun(Path leftOut, String module) throws IOException {
        this.module = module;
        this.exclusions =
                Exclusion.read(leftOut).stream()
                        .filter(one -> one.module().equals(module))
                        .toList();
    }

    public static void main(String[] args) {
        int status = 1;
        try {
            ModuleRun run = new ModuleRun(Path.of(args[0]), args[1]);
            System.setOut(System.err);
            run.exclusions.forEach(run::requireMatch);
            if (args.length == 2 || run.passes(List.of(args).subList(2, args.length))) {
                status = 0;
            }
        } catch (IOException | RuntimeException e) {
            RESULT.println(e.getMessage());
            e.printStackTrace();
        }
        // Tests may leave threads behind.
        System.exit(status);
    }

    private void requireMatch(Exclusion exclusion) {
        String type = exclusion.test().split("#")[0];
        boolean exists = ClassLoader.getSystemResource(type.replace('.', '/') + ".class") != null;
        if (!exists
                || !discover(
                                List.of(type),
                                test -> FilterResult.includedIf(exclusion.matches(test)))
                        .containsTests()) {
            throw new IllegalArgumentException(
                    "left-out.txt names "
                            + exclusion.test()
                            + ", which is no test of "
                            + module
                            + "; correct or delete the entry");
        }
    }

    private boolean passes(List<String> classes) {
        SummaryGeneratingListener listener = new SummaryGeneratingListener();
        launcher.execute(
                discover(
                        classes,
                        test ->
                                FilterResult.includedIf(
                                        exclusions.stream().noneMatch(one -> one.matches(test)))),
                listener);
        TestExecutionSummary summary = listener.getSummary();
        summary.printFailuresTo(new PrintWriter(RESULT, true, StandardCharsets.UTF_8), 6);
        RESULT.printf(
                "%s: %d tests passed, %d failed, %d skipped%n",
                module,
                summary.getTestsSucceededCount(),
                summary.getTotalFailureCount(),
                summary.getTestsSkippedCount() + summary.getTestsAbortedCount());
        return summary.getTotalFailureCount() == 0 && summary.getTestsSucceededCount() > 0;
    }

    private TestPlan discover(List<String> classes, PostDiscoveryFilter filter) {
        return launcher.discover(
                LauncherDiscoveryRequestBuilder.request()
                        .selectors(classes.stream().map(DiscoverySelectors::selectClass).toList())
                        .filters(filter)
                        .build());
    }
}
