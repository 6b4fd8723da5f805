package io.mpreg.bench.server.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DeploymentLogTest {

    @Test
    void libertyHasStartedWhenEachArchiveHas() {
        DeploymentLog log =
                new DeploymentLog(
                        """
                        [AUDIT   ] CWWKT0016I: Web application available (default_host): http://localhost:1/mpreg/
                        [AUDIT   ] CWWKT0016I: Web application available (default_host): http://localhost:1/shop/
                        [AUDIT   ] CWWKZ0001I: Application shop started in 1.0 seconds.
                        """);
        assertThat(log.hasStarted(1)).isTrue();
        assertThat(log.hasStarted(2)).isFalse();
        assertThat(log.failure()).isEmpty();
        assertThat(log.contextRoots()).containsExactly("/shop/");
    }

    @Test
    void aFailureHasTheErrorsAndTheirCausesWithoutFramesAndColours() {
        String output =
                """
                ~[0m09:00:00,001 INFO  [org.jboss.as] (main) WFLYSRV0049: starting
                ~[31m09:00:01,001 ERROR [org.jboss.msc] (Pool -- 7) MSC000001: Failed to start
                \tat a.B.c(B.java:1)
                Caused by: java.lang.IllegalStateException: no key
                \t... 8 more
                ~[0m09:00:02,001 INFO  [org.jboss.as] (main) WFLYSRV0212: Resuming server
                ~[31m09:00:03,001 ERROR [org.jboss.as] (Boot) WFLYSRV0026: started (with errors)
                """;
        assertThat(new DeploymentLog(output.replace("~", "\033")).failure().orElseThrow().lines())
                .containsExactly(
                        "  MSC000001: Failed to start",
                        "  Caused by: java.lang.IllegalStateException: no key",
                        "  WFLYSRV0026: started (with errors)");
    }
}
