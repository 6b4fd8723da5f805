package io.mpreg.it.contract.transactions;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;

/** The errors and warnings for a missing or unusable transaction setup. */
public class MisconfigurationIT extends NodeFixture {

    private static final TestDatabase DATABASE = TestDatabase.h2();

    @Deployment(name = "unset", order = 2, testable = false)
    public static WebArchive unset() {
        return Deployments.shared("unset", DATABASE);
    }

    @Deployment(name = "missing", order = 3, testable = false)
    public static WebArchive missing() {
        return Deployments.shared(
                "missing", DATABASE, Deployments.JOIN, "mpreg.client.outbox=jdbc/nowhere");
    }

    @Deployment(name = "restricted", order = 4, testable = false)
    public static WebArchive restricted() {
        return Deployments.shared(
                "restricted", DATABASE.restrictedTo("clerk"), Deployments.JOIN, Deployments.OUTBOX);
    }

    @Test
    void withoutTheKeySendsAreImmediateAndOneWarningNamesThePlace() throws IOException {
        long before = serverLog().count();
        Probe probe = new Probe("unset");

        probe.run("annotation", id, "send send-joining throw");
        probe.run("ejb", id, "send send-joining throw");

        assertThat(sent(id)).isEqualTo(2);
        eventually(
                () ->
                        assertThat(
                                        serverLog()
                                                .skip(before)
                                                .filter(
                                                        line ->
                                                                line.contains(
                                                                        "mpreg.client.transactions")))
                                .singleElement()
                                .asString()
                                .contains("Script"));
    }

    @Test
    void aDataSourceThatDoesNotExistFailsTheSend() {
        assertThat(refusal(new Probe("missing"))).contains("mpreg.client.outbox", "jdbc/nowhere");
    }

    @Test
    void aMissingOrReadOnlyTableFailsTheSendUntilItIsMended() {
        Probe probe = new Probe("restricted");
        String missing = refusal(probe);
        assertThat(missing).contains("CREATE TABLE", "MPREG_OUTBOX");

        Pattern.compile("CREATE (TABLE|INDEX) [^;]*\\);")
                .matcher(missing)
                .results()
                .map(MatchResult::group)
                .distinct()
                .forEach(DATABASE::execute);
        DATABASE.execute("GRANT SELECT ON SCHEMA PUBLIC TO clerk");
        assertThat(refusal(probe)).contains("MPREG_OUTBOX", "Not enough rights");

        DATABASE.execute("GRANT ALL ON SCHEMA PUBLIC TO clerk");
        probe.run("annotation", id, "persist send").assertSucceeded();
        awaitSent(id, 1);
    }

    private String refusal(Probe probe) {
        Probe.Outcome outcome = probe.run("annotation", id, "persist send");
        assertThat(outcome.completed()).as(outcome.failure()).isEqualTo("persist");
        assertThat(outcome.failure()).contains("MPREG-2001");
        assertThat(DATABASE.rows(id)).isZero();
        assertThat(sent(id)).isZero();
        return outcome.failure();
    }
}
