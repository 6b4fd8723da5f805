package io.mpreg.faults.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.bench.Options;
import io.mpreg.faults.rig.RigPlan;
import io.mpreg.faults.tier.FaultTier;
import java.io.IOException;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Each scenario on a cluster of both application servers. The property {@code scenarios} selects
 * some by name.
 */
class ScenariosIT extends FaultTier {
    private static final Options OPTIONS =
            options(
                    Set.of(),
                    Stream.ofNullable(System.getProperty("scenarios"))
                            .map(names -> "only=" + names)
                            .toArray(String[]::new));
    private static final RigPlan PLAN = RigPlan.of("scenario", OPTIONS);
    private static final SharedCluster CLUSTER = new SharedCluster(ROOT, PLAN, lines("scenarios"));

    static Stream<Named<Scenario>> scenarios() {
        return ScenariosWorkload.chosen(OPTIONS, PLAN).stream()
                .map(one -> Named.of(one.name(), one));
    }

    @AfterAll
    static void stopServers() throws IOException {
        CLUSTER.close();
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("scenarios")
    void theClusterPasses(Scenario scenario) throws Exception {
        assertThat(CLUSTER.play(scenario)).isEmpty();
    }
}
