package io.mpreg.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.faults.rig.RigPlan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The catalog agrees with the workloads. */
class WorkloadsTest {

    @Test
    void aWorkloadRunsOnTheServerThatItsHeaderNames() {
        WorkloadSpec backup = Workloads.named("backup");
        Options none = Options.parse(List.of(), Set.of(), Set.of());
        Options chosen = Options.parse(List.of("--set", "on=wildfly"), Set.of(), Set.of());

        assertThat(RigPlan.of("backup", backup.withServer(none)).on()).isEqualTo(backup.server());
        assertThat(RigPlan.of("backup", backup.withServer(chosen)).on()).isEqualTo("wildfly");
        assertThat(Workloads.named("router").withServer(none).settings()).isEmpty();
    }

    @Test
    void anUnknownSettingOrPeerIsRefusedByName() {
        check("federation", "--set", "mpreg.node.memory=1g", "--peers", "NATS, rabbitmq");
        assertThatThrownBy(() -> check("rpc", "--set", "caller=1"))
                .hasMessageContainingAll("no setting 'caller'", "callers");
        assertThatThrownBy(() -> check("router", "--set", "on=wildfly"))
                .hasMessageContaining("no setting 'on'");
        assertThatThrownBy(() -> check("rpc", "--peers", "nats,kafka"))
                .hasMessageContaining("no peer 'kafka'");
    }

    @Test
    void theSettingsOfTheCatalogAreThoseThatTheSourcesRead() throws IOException {
        Pattern reading =
                Pattern.compile(
                        "options\\s*\\.(?:number|seconds|choices?|settings\\(\\)\\s*\\.\\w+)\\(\\s*\"([\\w-]+)\"");
        Set<String> read = new TreeSet<>(Set.of("mpreg.*"));
        for (String module : List.of("bench", "faults", "servers")) {
            try (Stream<Path> files = Files.walk(Path.of("..", module, "src/main/java"))) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    reading.matcher(Files.readString(file))
                            .results()
                            .forEach(match -> read.add(match.group(1)));
                }
            }
        }
        assertThat(Workloads.ALL.stream().flatMap(spec -> spec.keys().stream()).distinct())
                .hasSameElementsAs(read);
    }

    private static void check(String workload, String... args) {
        Workloads.named(workload).check(Options.parse(List.of(args), Set.of("--peers"), Set.of()));
    }
}
