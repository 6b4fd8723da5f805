package io.mpreg.it.contract.transactions;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Attachment;
import java.time.Duration;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The contract with shared API classes and an outbox in PostgreSQL, whose data source has no XA.
 */
@Tag("external")
public class PostgresqlIT extends TransactionContract {

    static final TestDatabase DATABASE = TestDatabase.postgresql();

    PostgresqlIT() {
        super(Attachment.SHARED, DATABASE);
    }

    @Deployment(name = "probe", order = 2, testable = false)
    public static WebArchive probe() {
        return Deployments.shared("probe", DATABASE, Deployments.JOIN, Deployments.OUTBOX);
    }

    @Test
    void aReadOnlyConnectionFailsTheSend() {
        Probe.Outcome outcome = PROBE.run("annotation", id, "read-only send");
        flush(PROBE);

        assertThat(outcome.failure()).contains("MPREG-2001", "read-only");
        assertThat(sent(id)).isZero();
    }

    @Test
    void aTransactionThatTimesOutSendsNothing() {
        Probe.Outcome outcome =
                PROBE.run(
                        "user-with-timeout",
                        id,
                        "persist send pause send",
                        () ->
                                throughout(
                                        Duration.ofSeconds(2),
                                        () -> assertThat(sent(id)).isZero()));
        flush(PROBE);

        assertThat(outcome.failure()).contains("MPREG-1409");
        assertThat(sent(id)).isZero();
    }
}
