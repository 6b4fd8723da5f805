package io.mpreg.engine.metric;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.wire.Fields;
import io.mpreg.wire.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The shipped rules and the dashboard use the real names of metrics and labels. */
class MonitoringFilesTest {
    private static final Path FOLDER = Path.of("../../liberty-config/src/main/monitoring");

    @Test
    void theRulesQueryRealMetrics() throws IOException {
        assertThat(matches("expr: (.*)", Files.readString(FOLDER.resolve("prometheus-rules.yml"))))
                .hasSizeGreaterThan(10)
                .allSatisfy(MonitoringFilesTest::check);
    }

    @Test
    void theDashboardQueriesRealMetrics() throws IOException {
        Fields dashboard =
                Fields.of(Json.parse(Files.readAllBytes(FOLDER.resolve("grafana-dashboard.json"))));
        assertThat(
                        dashboard.objects("panels").stream()
                                .flatMap(panel -> panel.objects("targets").stream()))
                .hasSizeGreaterThan(10)
                .allSatisfy(target -> check(target.text("expr")));
        assertThat(dashboard.object("templating").objects("list"))
                .filteredOn(variable -> variable.text("type").equals("query"))
                .hasSize(2)
                .allSatisfy(variable -> check(variable.text("query")));
    }

    @Test
    @Tag("external")
    void theRulesFireWhenTheyShould(@TempDir Path folder) throws Exception {
        Path output = folder.resolve("output.txt");
        Process promtool =
                new ProcessBuilder(
                                "promtool",
                                "test",
                                "rules",
                                "../../liberty-config/src/test/monitoring/rules-test.yml")
                        .redirectErrorStream(true)
                        .redirectOutput(output.toFile())
                        .start();
        try {
            assertThat(promtool.waitFor(2, TimeUnit.MINUTES)).isTrue();
            assertThat(promtool.exitValue()).as(Files.readString(output)).isZero();
        } finally {
            promtool.destroy();
        }
    }

    private static void check(String query) {
        Set<String> labels = new HashSet<>(Set.of("__name__", "instance", "job", "le"));
        List<String> names = matches("(mpreg_\\w+)", query);
        assertThat(names).isNotEmpty();
        for (String name : names) {
            labels.addAll(
                    Stream.of(Metric.values())
                            .filter(
                                    metric ->
                                            name.matches(
                                                    metric.prometheusName()
                                                            + (metric.type()
                                                                            == Metric.Type.HISTOGRAM
                                                                    ? "_(bucket|sum|count)"
                                                                    : "")))
                            .findFirst()
                            .orElseThrow(() -> new AssertionError(name + " is no metric"))
                            .labels());
        }
        assertThat(matches("(\\w+)[=!][=~]?\"", query)).isSubsetOf(labels);
        assertThat(matches("(\\w+)", matches("\\b(?:by|on) \\(([^)]*)", query).toString()))
                .isSubsetOf(labels);
    }

    private static List<String> matches(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    /* A target's own label replaces the label "cluster", and a collector appends a suffix to buckets. */
    @ParameterizedTest
    @ValueSource(strings = {"prometheus-rules.yml", "grafana-dashboard.json"})
    void theQueriesWorkWhateverTheCarrierRenames(String file) throws IOException {
        assertThat(Files.readString(FOLDER.resolve(file)))
                .doesNotContainPattern("by \\([^)]*\\bcluster\\b")
                .doesNotContainPattern("_bucket(?!\\(_total\\)\\?)");
    }
}
