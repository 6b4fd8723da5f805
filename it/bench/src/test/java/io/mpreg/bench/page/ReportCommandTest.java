package io.mpreg.bench.page;

import static io.mpreg.bench.report.Outputs.besideNats;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.bench.report.Lines;
import io.mpreg.bench.report.Outputs;
import io.mpreg.bench.report.Run;
import io.mpreg.bench.report.RunFile;
import io.mpreg.bench.report.Series;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The page, the README and the plots show the stored lines. */
class ReportCommandTest {

    private static final Path REPOSITORY = Path.of("../..").toAbsolutePath().normalize();
    private static final PrintStream SILENT =
            new PrintStream(new ByteArrayOutputStream(), false, StandardCharsets.UTF_8);

    @TempDir Path root;

    @BeforeEach
    void copyPages() throws IOException {
        Files.createDirectories(root.resolve("docs/images"));
        Files.createDirectories(root.resolve("it/bench/results"));
        for (String page : List.of(ReportCommand.PAGE, ReportCommand.README)) {
            Files.copy(REPOSITORY.resolve(page), root.resolve(page));
        }
        Files.writeString(
                root.resolve(ReportCommand.ROWS),
                "Calls | rpc | calls_per_s | calls | *nats=NATS\nLarge | rpc bytes=9 | calls_per_s | |");
    }

    @Test
    void theManualMatchesTheStoredLines() throws IOException {
        List<Run> stored = RunFile.readIfPresent(REPOSITORY.resolve(ReportCommand.STORED));
        assertThat(stored).allMatch(run -> run.succeeded() && !run.isQuick());
        Map<Path, String> files = new ReportCommand(REPOSITORY, SILENT).render(stored);
        for (Map.Entry<Path, String> file : files.entrySet()) {
            assertThat(RunFile.text(file.getKey()))
                    .as("%s; run it/bench/bench report", file.getKey())
                    .isEqualTo(file.getValue());
        }
        try (Stream<Path> images = Files.list(REPOSITORY.resolve("docs/images"))) {
            assertThat(
                            images.filter(
                                    image ->
                                            image.getFileName()
                                                    .toString()
                                                    .startsWith("performance-")))
                    .isSubsetOf(files.keySet());
        }
        assertThat(FigureSpec.read(REPOSITORY.resolve(ReportCommand.ROWS)))
                .filteredOn(spec -> !spec.headline().isEmpty())
                .hasSize(5);
    }

    @Test
    void thePageHasAtMost25FiguresFromOneBuildOnOneMachine() throws IOException {
        List<Run> stored = RunFile.readIfPresent(REPOSITORY.resolve(ReportCommand.STORED));
        List<FigureSpec> rows = FigureSpec.read(REPOSITORY.resolve(ReportCommand.ROWS));

        assertThat(rows).allMatch(row -> Figure.find(row, stored).isPresent(), "measured");
        assertThat(rows.stream().mapToInt(row -> Math.max(1, row.peers().size())).sum())
                .isLessThanOrEqualTo(25);
        assertThat(stored.stream().map(run -> run.header().text("commit")).distinct())
                .singleElement()
                .asString()
                .doesNotContain("modified");
        assertThat(stored.stream().map(run -> run.header().text("processor")).distinct())
                .hasSize(1);
    }

    @Test
    void aRowShowsTheLatestRunOfEachServerWithItsSettings() throws IOException {
        report("'on':'liberty'", 9000);
        assertThat(text(ReportCommand.PAGE)).doesNotContain("| Large");
        report("'on':'liberty','settings':{'rounds':'3'}", 1500, 2000, 3000);
        report("'on':'wildfly'", 500);
        report("'on':'liberty','settings':{'bytes':'9'}", 999_900);
        assertThat(text(ReportCommand.PAGE))
                .contains(
                        "| Calls (`rpc`) | 2,000/s | NATS: 1,000/s | **2.00** (1.50–3.00) | **0.50** (",
                        "| Large (`rpc`) | 1 million/s |  |",
                        "    it/bench/bench rpc --set on=wildfly --peers nats\n",
                        "* NATS 2.9, own process, in memory only: `rpc`");
        assertThat(text(ReportCommand.README))
                .contains("| Calls | 2,000/s | 2.00 × NATS |")
                .doesNotContain("| Large");
    }

    @Test
    void aPeerThatRanOnlyOnWildFlyIsShownWithItsRatioThere() throws IOException {
        report("'on':'liberty'", lines -> lines.result("calls_per_s", Series.of(700), Map.of()));
        report("'on':'wildfly'", 500);
        assertThat(text(ReportCommand.PAGE))
                .contains("| Calls (`rpc`) | 700/s | NATS: 1,000/s |  | **0.50** (");
    }

    @Test
    void barsBeginAtZeroAndShowTheirRange() throws IOException {
        report("'on':'liberty'", 1500, 2000, 3000);
        assertThat(text("docs/images/performance-calls.svg"))
                .containsPattern("\"mpreg\" x=\"220\".* width=\"320.0\"")
                .containsPattern("\"peer\" x=\"220\".* width=\"160.0\"")
                .containsPattern("\"range\" d=\"M460 .*H700");
    }

    @Test
    void aQuickRunIsRefused() {
        assertThatThrownBy(() -> report("'quick':true", 1)).hasMessageContaining("rpc: --quick");
        assertThat(root.resolve(ReportCommand.STORED)).doesNotExist();
    }

    private void report(String header, double... rounds) throws IOException {
        report(header, besideNats("calls_per_s", rounds));
    }

    private void report(String header, Consumer<Lines> body) throws IOException {
        Path file = Files.writeString(root.resolve("lines"), Outputs.run("rpc", header, body));
        new ReportCommand(root, SILENT).run(List.of("report", file.toString()));
    }

    private String text(String file) throws IOException {
        return Files.readString(root.resolve(file)).replace('\u00A0', ' ');
    }
}
