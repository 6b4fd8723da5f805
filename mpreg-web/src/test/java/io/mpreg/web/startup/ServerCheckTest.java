package io.mpreg.web.startup;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ServerCheckTest {
    @Test
    void aCompleteServerGetsNoLine() {
        assertThat(ServerCheck.finding(name -> true, false)).isEmpty();
    }

    @Test
    void healthIsOptional() {
        assertThat(ServerCheck.finding(name -> !name.contains(".health."), false)).isEmpty();
    }

    @Test
    void allMissingFeaturesOfLibertyAreInOneLine() {
        assertThat(ServerCheck.finding(name -> name.startsWith("jakarta."), false).orElseThrow())
                .hasLineCount(1)
                .contains(
                        "MicroProfile Fault Tolerance (feature mpFaultTolerance)",
                        "(feature mpConfig)")
                .doesNotContain("EJB");
    }

    @Test
    void wildFlyIsToldTheSubsystem() {
        assertThat(
                        ServerCheck.finding(name -> !name.matches(".*(ejb|faulttolerance).*"), true)
                                .orElseThrow())
                .contains("(EJB) (subsystem ejb3)")
                .doesNotContain("Fault Tolerance");
    }
}
