package io.mpreg.it.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The end of a build counts the tests of this build, and names those that did not pass. */
class TestResultsTest {

    private static final Instant START = Instant.ofEpochSecond(1000);
    private static final String PASSED = "<testcase classname='a.ATest' name='passes'/>";
    private static final String FAILED =
            "<testcase classname='a.ATest' name='fails'><failure>expected: 1\n but was: 2\n\tat org.junit.A\n\tat io.mpreg.ATest\nCaused by: B</failure></testcase>";

    @TempDir Path target;

    @Test
    void everyOutcomeOfBothPluginsCounts() throws IOException {
        Path unit = report("surefire", PASSED + PASSED + FAILED);
        report(
                "failsafe",
                """
                <testcase classname='a.AIT' name='breaks'><error>java.io.EOFException</error></testcase>
                <testcase classname='a.AIT' name='waits'><skipped message='only on Linux'/></testcase>
                """);

        TestResults results = TestResults.read(target, START);

        assertThat(results.summary()).isEqualTo("2 passed, 2 failed, 1 skipped");
        assertThat(results.skips()).containsExactly("1 skipped, such as AIT.waits: only on Linux");
        assertThat(results.failures())
                .contains(
                        "ATest.fails: expected: 1 but was: 2\n    at io.mpreg.ATest\n    Caused by: B\n    "
                                + unit)
                .contains("AIT.breaks: java.io.EOFException");
    }

    @Test
    void aReportOfAnEarlierBuildDoesNotCount() throws IOException {
        Files.setLastModifiedTime(report("surefire", FAILED), FileTime.from(Instant.EPOCH));

        assertThat(TestResults.read(target, START)).isEqualTo(TestResults.NONE);
    }

    @Test
    void aReportThatIsCutOffIsAFailure() throws IOException {
        Path cut = report("surefire", "<testcase na");

        assertThat(TestResults.read(target, START).failures()).contains(cut + " cannot be read");
    }

    @Test
    void manyLongFailuresStayShort() throws IOException {
        report("surefire", FAILED.replace("expected", "x".repeat(10_000)).repeat(100));

        assertThat(TestResults.read(target, START).failures())
                .hasSizeLessThan(15_000)
                .endsWith("and 90 more");
    }

    @Test
    void theFailureInTheLongOutputOfAProgramIsShown() throws IOException {
        String passed = "ok 1 - passes\n".repeat(500);
        report("surefire", FAILED.replace("expected", passed + "not ok 2 - breaks\n" + passed));
        report("failsafe", FAILED.replace("expected", passed + "no space left"));

        assertThat(TestResults.read(target, START).failures())
                .contains("ATest.fails: not ok 2 - breaks", "no space left");
    }

    @Test
    void theSummaryCountsNestedModulesButNoProjectThatATestBuilt() throws IOException {
        for (String module : List.of("./", "a/", "a/b/", "a/target/shop/")) {
            report(module + "target/surefire", module.equals("a/b/") ? FAILED : PASSED);
            Files.createFile(target.resolve(module + "pom.xml"));
        }

        assertThat(String.join("\n", TestSummary.lines(target, START).toList()))
                .startsWith("2 passed, 1 failed, 0 skipped\nFailed tests:\n  ATest.fails");
    }

    private Path report(String plugin, String tests) throws IOException {
        Path folder = Files.createDirectories(target.resolve(plugin + "-reports"));
        return Files.writeString(
                folder.resolve("TEST-a.xml"), "<testsuite>" + tests + "</testsuite>");
    }
}
