package io.mpreg.it.report;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.apache.maven.execution.AbstractExecutionListener;
import org.apache.maven.execution.ExecutionEvent;
import org.apache.maven.execution.MavenExecutionRequest;
import org.apache.maven.execution.MavenExecutionResult;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.project.MavenProject;

/**
 * Maven's output in short: a line for each module, then the count of tests and the failed ones.
 * Warnings and errors of plugins still appear.
 *
 * <p><b>Threads.</b> Maven calls it from the threads of all modules.
 */
public final class BuildReport extends AbstractExecutionListener {

    private static final String LEVEL = "org.slf4j.simpleLogger.log.";

    /** The loggers that announce every step of every module. */
    private static final List<String> VERBOSE_LOGGERS =
            List.of(
                    "com.diffplug",
                    "org.apache.maven.plugin",
                    "org.apache.maven.plugins",
                    "org.apache.maven.shared",
                    "org.apache.maven.surefire",
                    "org.codehaus",
                    "org.jacoco");

    private final MavenSession session;
    private TestResults total = TestResults.NONE;
    private int ended;

    private BuildReport(MavenSession session) {
        this.session = session;
    }

    /**
     * Replaces Maven's own output, unless the command line sets a log level or names the goal of a
     * plugin, whose output the user then wants to see.
     */
    public static void install(MavenSession session) {
        MavenExecutionRequest request = session.getRequest();
        if (request.getLoggingLevel() != MavenExecutionRequest.LOGGING_LEVEL_INFO
                || request.getGoals().stream().anyMatch(goal -> goal.contains(":"))) {
            return;
        }
        // A logger reads its level when it is made, which is when its plugin first runs.
        for (String logger : VERBOSE_LOGGERS) {
            System.getProperties().putIfAbsent(LEVEL + logger, "warn");
        }
        // These report skipped and failed tests at length, and warn of modules that have only
        // tests.
        for (String logger : List.of("plugins.jar", "plugin.surefire", "plugin.failsafe")) {
            System.getProperties().putIfAbsent(LEVEL + "org.apache.maven." + logger, "off");
        }
        request.setExecutionListener(new BuildReport(session));
    }

    @Override
    public void projectSucceeded(ExecutionEvent event) {
        moduleEnded(event.getProject(), "");
    }

    @Override
    public void projectFailed(ExecutionEvent event) {
        moduleEnded(event.getProject(), "  FAILED");
    }

    private synchronized void moduleEnded(MavenProject module, String verdict) {
        TestResults results =
                TestResults.read(
                        Path.of(module.getBuild().getDirectory()),
                        session.getStartTime().toInstant());
        total = total.plus(results);
        ended++;
        Path root = session.getRequest().getMultiModuleProjectDirectory().toPath();
        String folder = root.relativize(module.getBasedir().toPath()).toString();
        System.out.printf(
                Locale.ROOT,
                "%5s [%2d/%d] %-22s %4d s%s%s%n",
                elapsed(),
                ended,
                session.getProjects().size(),
                folder.isEmpty() ? "." : folder,
                session.getResult().getBuildSummary(module).getTime() / 1000,
                results.count() == 0 ? "" : ", " + results.count() + " tests",
                verdict);
    }

    @Override
    public synchronized void sessionEnded(ExecutionEvent event) {
        MavenExecutionResult result = session.getResult();
        if (total.count() > 0) {
            total.skips().forEach(System.out::println);
            System.out.println(total.summary());
        }
        if (!total.failed().isEmpty()) {
            // Maven prints the exceptions last, so the failed tests end the output.
            result.addException(new MojoFailureException(total.failures()));
        } else if (selectsTests() && total.count() == 0 && !result.hasExceptions()) {
            result.addException(
                    new MojoFailureException("No test in these modules has the given name."));
        }
        boolean failed = result.hasExceptions();
        System.out.println("BUILD " + (failed ? "FAILURE" : "SUCCESS") + " after " + elapsed());
        if (!failed && total.count() > 0 && !selectsTests()) {
            String left = session.getTopLevelProject().getProperties().getProperty("tier.left", "");
            left.lines().map(String::strip).forEach(System.out::println);
        }
    }

    private boolean selectsTests() {
        return session.getUserProperties().containsKey("test")
                || session.getUserProperties().containsKey("it.test");
    }

    private String elapsed() {
        long seconds =
                (System.currentTimeMillis() - session.getStartTime().toInstant().toEpochMilli())
                        / 1000;
        return String.format(Locale.ROOT, "%d:%02d", seconds / 60, seconds % 60);
    }
}
